/*
 * How a register changes its acceptors: one write-once register whose configuration e (a set of acceptors) is followed by e + 1. Each
 * configuration runs the protocol of paxos.pml; here is what carries over.
 *
 *   store of e                                new acceptor of e + 1
 *   learn e + 1, durably: handle nothing of e
 *   go on in e + 1 with the state it has      read the states of QC stores of e that have done so
 *                                             take the greatest promise, and the pair that recovery picks, as evidence: no vote
 *                                             only then answer
 *
 * Asserted: no two values are ever seen chosen, in whatever configurations; and stores that a change takes away may be lost, for the others
 * are a classic quorum that has the register.
 *
 * The network is the one of paxos.pml. A configuration, once decided, changes nothing until a store learns it: so all are decided at the
 * start, but the third one waits until the second is settled. A classic ballot is a process, bound to the configuration in which it
 * begins: a proposer that goes on to the next round is one that stops and another that begins.
 *
 * With OWNED, the register is a slot that has an owner: ballot 1 is the owner's, and has no promises. The fast round stays open to all.
 *
 * A node that gets another zone displaces an acceptor that runs on, and that may be one again in the next configuration. With DELETING, it
 * deletes its copy in between. The stores in LOST, such as those of a zone, may vote until they are lost; no heir can read them.
 *
 * Honest as it stands. Each SABOTAGE_x below takes one guard away, and Spin must then find an assertion violated.
 */

#ifndef CONFIG_0
#define CONFIG_0 7                         /* masks of stores: store 3 takes the place of store 2 */
#define CONFIG_1 11
#endif
#ifndef CONFIG_2
#define CONFIG_2 CONFIG_1                  /* and another one that of store 1, if there is a third configuration */
#define CONFIGS 2
#else
#define CONFIGS 3
#endif
#ifdef NARROWING                           /* the stores of configuration 0 go on in 1, and fewer of them in 2 */
#define NARROWS(e) (e == 1)
#else
#define NARROWS(e) false
#endif
#ifndef LOST
#define LOST 0                             /* mask of stores */
#endif
#ifndef BALLOTS
#define BALLOTS 2                          /* classic ballots, 1 to BALLOTS, each in any configuration */
#endif

#define BIT(x) (1 << (x))
#define HAS(set, x) ((set) & BIT(x))
#define COUNT(m) (((m) & 1) + ((m) >> 1 & 1) + ((m) >> 2 & 1) + ((m) >> 3 & 1) + ((m) >> 4 & 1) + ((m) >> 5 & 1) + ((m) >> 6 & 1))

#define STORES_IN (CONFIG_0 | CONFIG_1 | CONFIG_2)
#if STORES_IN < 16
#define STORES 4
#define ANY_STORE(X) X(0) X(1) X(2) X(3)
#elif STORES_IN < 32
#define STORES 5
#define ANY_STORE(X) X(0) X(1) X(2) X(3) X(4)
#elif STORES_IN < 64
#define STORES 6
#define ANY_STORE(X) X(0) X(1) X(2) X(3) X(4) X(5)
#else
#define STORES 7
#define ANY_STORE(X) X(0) X(1) X(2) X(3) X(4) X(5) X(6)
#endif
#if BALLOTS == 1
#define ANY_BALLOT(X) X(1)
#elif BALLOTS == 2
#define ANY_BALLOT(X) X(1) X(2)
#elif BALLOTS == 3
#define ANY_BALLOT(X) X(1) X(2) X(3)
#elif BALLOTS == 4
#define ANY_BALLOT(X) X(1) X(2) X(3) X(4)
#endif

/* Stores a - 1 and a are members of the same configurations and could be called the other way round. So the one that seals or inherits
 * first has the lower number, to have fewer states. (A chain of two changes has no twins here: they might take turns.) */
#define ALIKE(set, a) (!HAS(set, a) == !HAS(set, a - 1))
#define TWIN(a) (CONFIGS == 2 && a > 0 && ALIKE(CONFIG_0, a) && ALIKE(CONFIG_1, a) && ALIKE(LOST, a))

/* ---- Quorums (QuorumSystem.cs) of each configuration ---- */

#define CONFIG(e) (e == 0 -> CONFIG_0 : (e == 1 -> CONFIG_1 : CONFIG_2))
#define A(e) COUNT(CONFIG(e))
#define MAJORITY(e) (A(e) / 2 + 1)
#ifdef SABOTAGE_NARROW_WITH_A_MAJORITY
#define QC(e) MAJORITY(e)
#else
#define QC(e) (NARROWS(e) -> A(e) - MAJORITY((e + 1)) + 1 : MAJORITY(e))
#endif
#define FAST_VOTES(e) ((3 * A(e) + 3) / 4)
#define QF(e) (NARROWS(e) -> A(e) + 1 : FAST_VOTES(e))
#define SIZE_AT(e, b) (b == FAST -> QF(e) : QC(e))

/* ---- Values, ballots, accepted pairs: 2 proposers, who propose 0 and 1 ---- */

#define VALUES 2
#define FAST 0
#ifdef OWNED
#define OWNER 1                            /* the highest ballot without promises */
#else
#define OWNER FAST
#endif
#define NOTHING 0
#define PAIR(b, v) (1 + (b) * VALUES + (v))
#define BALLOT_OF(pair) (((pair) - 1) / VALUES)
#define VALUE_OF(pair) (((pair) - 1) % VALUES)
#define PAIRS (1 + (BALLOTS + 1) * VALUES)

/* ---- Stores: all of it is durable ---- */

byte epoch[STORES];                        /* its configuration: it handles messages of this one only */
byte promised[STORES];
byte pair[STORES];
byte evidence;                             /* mask: its pair was inherited; it has not accepted it, so it is no vote */
byte initialised = CONFIG_0;               /* mask: it has the register, by itself or by inheriting */
byte merging;                              /* mask: it has voted before, and inherits too: it is back, or its configuration is smaller */
byte deleting;                             /* mask: it has found its copy displaced, and is about to delete it */

#define MEMBER(a) HAS(CONFIG(epoch[a]), a)
#ifdef SABOTAGE_ANSWER_BEFORE_INHERITING
#define READY(a) true
#else
#define READY(a) HAS(initialised & (NARROWS(epoch[a]) -> ~0 : ~merging), a)
#endif
#ifdef SABOTAGE_IGNORE_THE_EPOCH
#define HANDLES(a, e) (READY(a) && HAS(CONFIG(e), a))
#else
#define HANDLES(a, e) (READY(a) && epoch[a] == e && MEMBER(a))
#endif

/* ---- Reports: of acceptors to the owner of a ballot (promises), and to an acceptor that inherits ---- */

#define INHERITOR(a) (BALLOTS + 1 + (a))   /* readers 1 to BALLOTS are the ballots */
#define READERS (BALLOTS + 1 + STORES)
byte reported[READERS];                    /* mask of stores */
byte report[READERS * STORES];             /* the pair of each */
#define REPORT(r, s) report[(r) * STORES + (s)]

byte begun[BALLOTS + 1];                   /* 0, or 1 + the configuration of the ballot */
byte sent[BALLOTS + 1];                    /* 0, or the pair that its Accept carries */

/* ---- What the assertions look at ---- */

byte votes[CONFIGS * PAIRS];               /* per configuration and pair, who was seen there with this pair as a vote */
bit used;                                  /* the value that is used first is called 0, to have fewer states */
byte chosen;                               /* values that a quorum was seen to have accepted at one ballot */
#define VOTES(e, p) votes[(e) * PAIRS + (p)]

bool reached;                              /* what REACH_x asks for */
bool readable = true;                      /* see seal */

#ifdef LEMMAS                              /* an InvariantException of the code, so only asked of the honest model */
#define LEMMA(condition) assert(condition)
#else
#define LEMMA(condition) skip
#endif

/* The vote of a counts in configuration e, whoever looks. */
inline count_vote(e) {
    VOTES(e, pair[a]) = VOTES(e, pair[a]) | BIT(a);
    if
    :: COUNT(VOTES(e, pair[a]) & CONFIG(e)) >= SIZE_AT(e, BALLOT_OF(pair[a])) ->
#ifdef REACH_CARRIED_OVER
        reached = e == 1 && BALLOT_OF(pair[a]) != FAST && HAS(VOTES(e, pair[a]), 3) && VOTES(0, PAIR(FAST, VALUE_OF(pair[a]))) == CONFIG_0;
#endif
#ifdef REACH_CHOSEN_AFTER_INHERITING
        reached = chosen == 0 && HAS(VOTES(e, pair[a]), 3);
#endif
#ifdef REACH_CHOSEN_AFTER_RETURNING
        reached = chosen == 0 && e == 2 && a == 2 && VOTES(0, PAIR(FAST, 1 - VALUE_OF(pair[a]))) == BIT(2);
#endif
#ifdef REACH_OWNER_BESIDE_A_FAST_VOTE
        reached = BALLOT_OF(pair[a]) == OWNER && VOTES(e, PAIR(FAST, 1 - VALUE_OF(pair[a]))) != 0;
#endif
        assert(!reached);
        choose(VALUE_OF(pair[a]))
    :: else
    fi
}

inline choose(v) {
    printf("value %d is chosen\n", v);
    assert(chosen == 0 || chosen == BIT(v));        /* agreement */
    chosen = chosen | BIT(v)
}

/* ---- Picking a value from reports (Recovery.cs), for a classic round and for an acceptor that inherits ---- */

byte i, told, highest, may_be_chosen, seen, allowed, counts[VALUES];    /* scratch, all 0 between steps */

#ifdef SABOTAGE_INHERIT_ANY_FAST_PAIR
#define ANY_FAST_PAIR true
#else
#define ANY_FAST_PAIR false
#endif

/* Whether a value of the fast round goes before that of the owner, which so many reports show. */
#if defined(SABOTAGE_OWNER_ALWAYS_WINS)
#define OUTVOTES(v, owners) false
#elif defined(SABOTAGE_OWNER_LOSES_A_TIE)
#define OUTVOTES(v, owners) (counts[v] >= owners)
#else
#define OUTVOTES(v, owners) (counts[v] > owners)
#endif

/* Sets highest, a pair of the highest ballot, and allowed, the values that may go with that ballot. */
inline recover(r, e) {
    for (i : 0 .. STORES - 1) {
        told = REPORT(r, i);
        if
        :: told != NOTHING && (highest == NOTHING || BALLOT_OF(told) > BALLOT_OF(highest)) -> highest = told
        :: else
        fi;
        if
        :: told != NOTHING && BALLOT_OF(told) == FAST -> counts[VALUE_OF(told)]++; seen = seen | BIT(VALUE_OF(told))
        :: else
        fi
    }
    for (i : 0 .. VALUES - 1) {
        if
        :: counts[i] > 0 && counts[i] + A(e) >= FAST_VOTES(e) + COUNT(reported[r]) -> may_be_chosen = may_be_chosen | BIT(i)
        :: else
        fi
    }
#ifdef OWNED
    told = 0;
    for (i : 0 .. STORES - 1) { told = told + (REPORT(r, i) == highest) }
    if
    :: highest != NOTHING && BALLOT_OF(highest) == OWNER && (OUTVOTES(0, told) || OUTVOTES(1, told)) -> highest = PAIR(FAST, 0)
    :: else
    fi;
#endif
    if
    :: highest == NOTHING -> allowed = BIT(VALUES) - 1
    :: highest != NOTHING && BALLOT_OF(highest) != FAST -> allowed = BIT(VALUE_OF(highest))
    :: highest != NOTHING && BALLOT_OF(highest) == FAST && may_be_chosen ->
        LEMMA(COUNT(may_be_chosen) == 1); allowed = (r > BALLOTS && ANY_FAST_PAIR -> seen : may_be_chosen)
    /* Free: a proposer sends anything, an acceptor takes any value that it has read. */
    :: highest != NOTHING && BALLOT_OF(highest) == FAST && !may_be_chosen -> allowed = (r <= BALLOTS -> BIT(VALUES) - 1 : seen)
    fi;
    told = 0; may_be_chosen = 0; seen = 0; counts[0] = 0; counts[1] = 0;
    for (i : 0 .. STORES - 1) { REPORT(r, i) = 0 }
    reported[r] = 0; i = 0
}

/* ---- Acceptor ---- */

/* The first promise binds the ballot to a configuration. Later ones than its owner waits for would only forbid things, and are left out. */
#define ON_PREPARE(b) \
    :: d_step { b != OWNER && HANDLES(a, (begun[b] -> begun[b] - 1 : epoch[a])) && !sent[b] && b >= promised[a] && !HAS(reported[b], a) \
                && (!begun[b] || COUNT(reported[b]) < QC(begun[b] - 1)) -> \
           begun[b] = (begun[b] -> begun[b] : epoch[a] + 1); promised[a] = b; reported[b] = reported[b] | BIT(a); REPORT(b, a) = pair[a]; \
           printf("store %d promises ballot %d in configuration %d, holding ", a, b, epoch[a]); print_pair(pair[a]) }

#define ON_ACCEPT(b) \
    :: d_step { b != OWNER && sent[b] && HANDLES(a, begun[b] - 1) && b >= promised[a] && (pair[a] != sent[b] || HAS(evidence, a)) -> \
           promised[a] = b; accept(sent[b], begun[b] - 1) }

#ifdef SABOTAGE_OWNER_AMONG_FIVE
#define SERVES_OWNERS(e) true
#else
#define SERVES_OWNERS(e) (A(e) == 3 && !NARROWS(e))
#endif
#ifdef SABOTAGE_OWNER_OVER_FAST
#define MAY_VOTE_FOR_OWNER(v) (pair[a] == NOTHING || BALLOT_OF(pair[a]) == FAST)
#else
#define MAY_VOTE_FOR_OWNER(v) (pair[a] == NOTHING || (pair[a] == PAIR(OWNER, v) && HAS(evidence, a)))
#endif
#ifdef SABOTAGE_OWNER_SENDS_TWO_VALUES
#define IS_OWNERS(v) true
#else
#define IS_OWNERS(v) (!sent[OWNER] || sent[OWNER] == PAIR(OWNER, v))
#endif
#ifdef SABOTAGE_OWNER_AFTER_PROMISE
#define MAY_HEAR_OWNER true
#else
#define MAY_HEAR_OWNER (promised[a] <= OWNER)
#endif
/* The owner's one value, in any configuration and in several: the code sends it in one only. */
#define ON_OWNERS_ACCEPT(v) \
    :: d_step { HANDLES(a, epoch[a]) && SERVES_OWNERS(epoch[a]) && MAY_HEAR_OWNER && MAY_VOTE_FOR_OWNER(v) && IS_OWNERS(v) && v <= used -> \
           used = 1; sent[OWNER] = PAIR(OWNER, v); promised[a] = OWNER; accept(PAIR(OWNER, v), epoch[a]) }

#ifdef SABOTAGE_FAST_AFTER_INHERITED
#define MAY_VOTE_FAST (promised[a] == FAST || !HAS(CONFIG_0, a))
#elif defined(CLASSIC_ONLY)
#define MAY_VOTE_FAST false
#else
#define MAY_VOTE_FAST (promised[a] == FAST && !NARROWS(epoch[a]))
#endif
/* What was inherited from the fast round becomes a vote only while nothing was promised. */
#define ON_FAST_ACCEPT(v) \
    :: d_step { HANDLES(a, epoch[a]) && MAY_VOTE_FAST && v <= used && \
                (pair[a] == NOTHING || (pair[a] == PAIR(FAST, v) && HAS(evidence, a))) -> \
           used = 1; accept(PAIR(FAST, v), epoch[a]) }

inline accept(p, e) {
    pair[a] = p; evidence = evidence & ~BIT(a);
    printf("store %d accepts ", a); print_pair(p);
    count_vote(e)
}

inline print_pair(p) {
    if
    :: p == NOTHING -> printf("nothing\n")
    :: else -> printf("value %d of ballot %d\n", VALUE_OF(p), BALLOT_OF(p))
    fi
}

#ifdef SABOTAGE_SHRINK_WITHOUT_INHERITING
#define SMALLER(e) false
#elif defined(NARROWING)
#define SMALLER(e) NARROWS(e)
#else
#define SMALLER(e) (A(e) < A(e - 1))
#endif
#ifdef SABOTAGE_SKIP_SETTLED
#define SETTLED(e) true
#else
#define SETTLED(e) (e == 0 || ((initialised & ~merging | LOST) & CONFIG(e)) == CONFIG(e))
#endif
#define STAYS(a) HAS(CONFIG(epoch[a] - 1), a)
#ifdef SABOTAGE_KEEP_A_STALE_VOTE
#define RETURNS(a) false
#else
#define RETURNS(a) !STAYS(a)
#endif

/* Learns the next configuration, and handles nothing of the present one any more. A survivor goes on, and what it has accepted still counts
 * as its vote; but if there are fewer acceptors now, it inherits as a new one does. Stores that left earlier may be gone by now, and one
 * more may be lost at any time: the register must stay readable. Before acceptors leave, the others inherit too, and vote meanwhile.
 * A former acceptor that returns inherits like a new one. */
inline seal() {
    readable = COUNT((initialised | LOST) & CONFIG(epoch[a])) > QC(epoch[a]) || NARROWS(epoch[a]);
    assert(readable);
    epoch[a]++;
#ifndef SABOTAGE_DELETE_IN_THE_NEXT_EPOCH
    deleting = deleting & ~BIT(a);
#endif
    printf("store %d learns configuration %d\n", a, epoch[a]);
    if
    :: MEMBER(a) && HAS(initialised, a) && (SMALLER(epoch[a]) || RETURNS(a)) -> merging = merging | BIT(a)
    :: else
    fi;
    if
    :: MEMBER(a) && HAS(initialised, a) && READY(a) && pair[a] != NOTHING && !HAS(evidence, a) -> count_vote(epoch[a])
    :: else
    fi
}

#define JUDGED_IN(a) (NARROWS(epoch[a]) -> epoch[a] : epoch[a] - 1)        /* the configuration whose quorums an heir uses */
#define MUST_INHERIT(a) (epoch[a] > 0 && MEMBER(a) && !HAS(initialised & ~merging, a))
#ifdef SABOTAGE_INHERIT_FROM_A_MINORITY
#define ENOUGH 1
#else
#define ENOUGH QC(JUDGED_IN(a))
#endif
#ifdef SABOTAGE_READ_UNSEALED
#define READABLE(s) true
#else
#define READABLE(s) (epoch[s] >= epoch[a])
#endif
#ifdef SABOTAGE_READ_AN_EMPTY_STORE
#define SURVIVES(a) true
#else
#define SURVIVES(a) !HAS(LOST, a)          /* a lost store never seals, so it is never read */
#endif
#ifdef SABOTAGE_DROP_THE_PROMISES
#define INHERITED_PROMISE(s) 0
#else
#define INHERITED_PROMISE(s) promised[s]
#endif
byte promise[STORES];                      /* the greatest one that an heir has read */
#define RAISE(promise, other) promise = (other > promise -> other : promise)

/* Inheritance.cs takes a quorum of votes that it reads for a decision. They may be of two configurations, so this is right only if the next
 * one has no fewer acceptors. */
#ifdef CALL_CHOSEN_WHAT_IS_READ
byte read[STORES * PAIRS];                 /* per inheritor and pair, the stores that have shown it as a vote */
#define COUNT_WHAT_IS_READ(s) \
    if \
    :: pair[s] != NOTHING && !HAS(evidence, s) -> \
        read[a * PAIRS + pair[s]] = read[a * PAIRS + pair[s]] | BIT(s); \
        if \
        :: COUNT(read[a * PAIRS + pair[s]]) >= SIZE_AT(JUDGED_IN(a), BALLOT_OF(pair[s])) -> choose(VALUE_OF(pair[s])) \
        :: else \
        fi \
    :: else \
    fi
#define FORGET_WHAT_IS_READ for (i : 0 .. PAIRS - 1) { read[a * PAIRS + i] = 0 } i = 0
#else
#define COUNT_WHAT_IS_READ(s) skip
#define FORGET_WHAT_IS_READ skip
#endif

/* A store that has sealed the configuration before tells its present state: at once, which is the state that it had there, or later. */
#define READ(s) \
    :: d_step { MUST_INHERIT(a) && COUNT(reported[INHERITOR(a)]) < QC(JUDGED_IN(a)) && !HAS(reported[INHERITOR(a)], s) && \
                HAS(CONFIG(epoch[a] - 1) & initialised, s) && READABLE(s) -> \
           reported[INHERITOR(a)] = reported[INHERITOR(a)] | BIT(s); REPORT(INHERITOR(a), s) = pair[s]; \
           RAISE(promise[a], INHERITED_PROMISE(s)); \
           printf("store %d reads store %d, which has promised ballot %d and holds ", a, s, promised[s]); print_pair(pair[s]); \
           COUNT_WHAT_IS_READ(s) }

/* It may have voted meanwhile. What it has accepted before becomes evidence, like all that it inherits. */
#ifdef SABOTAGE_KEEP_THE_OWNERS_VOTE
#define IS_LATER(b) (b > BALLOT_OF(highest))
#else
#define IS_LATER(b) (b > BALLOT_OF(highest) && b > OWNER)
#endif
#define HAS_VOTED_SINCE (NARROWS(epoch[a]) && pair[a] != NOTHING && (highest == NOTHING || IS_LATER(BALLOT_OF(pair[a]))))
#ifdef SABOTAGE_COUNT_THE_INHERITED
#define EVIDENCE 0
#else
#define EVIDENCE BIT(a)
#endif
#define INHERIT(v) \
    :: HAS(allowed, v) && !HAS_VOTED_SINCE -> \
        pair[a] = (highest == NOTHING -> NOTHING : PAIR(BALLOT_OF(highest), v)); \
        evidence = (highest == NOTHING -> evidence & ~BIT(a) : evidence & ~BIT(a) | EVIDENCE)

#ifdef SABOTAGE_DELETE_BEFORE_SETTLED
#define DISPLACED(a) !MEMBER(a)
#else
#define DISPLACED(a) (!MEMBER(a) && SETTLED(epoch[a]))
#endif
inline erase() {
    promised[a] = FAST; pair[a] = NOTHING; evidence = evidence & ~BIT(a); deleting = deleting & ~BIT(a);
    printf("store %d is empty\n", a)
}

proctype Acceptor(byte a) {
end:
    do
    /* The first change may come at any time, the next one once every acceptor has inherited. */
    :: d_step { epoch[a] < CONFIGS - 1 && SURVIVES(a) && SETTLED(epoch[a]) && (!TWIN(a) || epoch[a - 1] > epoch[a]) -> seal() }
#ifdef SABOTAGE_FORGET_THE_SEAL
    :: d_step { epoch[a] > 0 && HAS(CONFIG(epoch[a] - 1), a) ->
           epoch[a]--; printf("store %d restarts and knows configuration %d only\n", a, epoch[a]) }
#endif
#ifdef SABOTAGE_TAKE_THE_OLD_STORE
    :: d_step { a == 3 && epoch[a] > 0 ->
           promised[a] = promised[2]; pair[a] = pair[2]; initialised = initialised | BIT(a); evidence = evidence & ~BIT(a);
           printf("store %d is replaced by store 2, which comes back\n", a) }
#endif
#ifdef SABOTAGE_READ_AN_EMPTY_STORE
    :: d_step { HAS(LOST, a) && !MEMBER(a) -> erase() }
#endif
#ifdef DELETING
    :: d_step { DISPLACED(a) && (promised[a] != FAST || pair[a] != NOTHING) -> deleting = deleting | BIT(a) }
    :: d_step { HAS(deleting, a) -> erase() }
#endif
    ON_FAST_ACCEPT(0)
    ON_FAST_ACCEPT(1)
#ifdef OWNED
    ON_OWNERS_ACCEPT(0)
    ON_OWNERS_ACCEPT(1)
#endif
    ANY_BALLOT(ON_PREPARE)
    ANY_BALLOT(ON_ACCEPT)
    ANY_STORE(READ)
    :: atomic { MUST_INHERIT(a) && COUNT(reported[INHERITOR(a)]) >= ENOUGH &&
                (!HAS(merging, a) || !STAYS(a) || HAS(reported[INHERITOR(a)], a)) &&      /* a survivor does not forget what it knows */
                (HAS(CONFIG_0, a) || !TWIN(a) || HAS(initialised, a - 1)) ->
           d_step { recover(INHERITOR(a), epoch[a] - 1) };
           if
           INHERIT(0)
           INHERIT(1)
           :: HAS_VOTED_SINCE
           fi;
           d_step {
               initialised = initialised | BIT(a); merging = merging & ~BIT(a); allowed = 0; highest = 0;
               promised[a] = (STAYS(a) -> promised[a] : FAST); RAISE(promised[a], promise[a]); promise[a] = 0;
               FORGET_WHAT_IS_READ;
               if
               :: pair[a] != NOTHING && !HAS(evidence, a) -> count_vote(epoch[a])
               :: else
               fi;
               printf("store %d inherits promise %d and ", a, promised[a]); print_pair(pair[a]) } }
    od
}

/* ---- A classic ballot of a proposer ---- */

#define SEND(v) \
    :: d_step { HAS(allowed, v) && v <= used -> used = 1; sent[b] = PAIR(b, v); allowed = 0; highest = 0; \
           printf("ballot %d sends value %d\n", b, v) }

proctype Ballot(byte b) {
end:
#ifdef SABOTAGE_COLLECT_IN_TWO_EPOCHS
    if
    :: d_step { begun[b] == 1 -> begun[b] = 2; printf("ballot %d goes on in configuration 1\n", b) }
    :: true
    fi;
end_collect:
#endif
    atomic { begun[b] && COUNT(reported[b]) >= QC(begun[b] - 1) ->
        d_step { recover(b, begun[b] - 1) };
        if
        SEND(0)
        SEND(1)
        fi }
}

#define RUN_ACCEPTOR(a) epoch[a] = (HAS(CONFIG_0, a) -> 0 : (HAS(CONFIG_1, a) -> 1 : 2)); run Acceptor(a);
#ifdef LATE                                /* mask of ballots that belong to configuration 1, the others to 0: fewer interleavings */
#define RUN_BALLOT(b) begun[b] = (HAS(LATE, b) -> 2 : 1); run Ballot(b);
#elif defined(LAST)                        /* all belong to the last configuration */
#define RUN_BALLOT(b) begun[b] = CONFIGS; run Ballot(b);
#else
#define RUN_BALLOT(b) run Ballot(b);
#endif

/* Store 0 has the owner's only vote, from an earlier configuration of three. All others have chosen another value in the fast round. */
#ifdef STRAY
#define VOTE_FAST(a) pair[a] = PAIR(FAST, 1);
#define BEGIN ANY_STORE(VOTE_FAST) chosen = BIT(1); used = 1; sent[OWNER] = PAIR(OWNER, 0); promised[0] = OWNER; pair[0] = sent[OWNER];
#else
#define BEGIN
#endif

init {
    atomic { BEGIN ANY_STORE(RUN_ACCEPTOR) ANY_BALLOT(RUN_BALLOT) skip }
}
