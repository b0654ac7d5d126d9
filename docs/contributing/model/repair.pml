/* Repair of one register on three acceptors: ../design.md#repair.
 *
 * Votes for one value arrive at any time, and two decide it. A coordinator opens the journals, reads the stores, copies the decision,
 * syncs, and drops the entries, one node at a time. A crash loses a node's journal and its unsynced copy. An erasure stands for a trim,
 * a purge and a cleanup. Sets of nodes are masks. */

#ifndef CRASHES
#define CRASHES 2
#endif

#ifndef ERASES
#define ERASES 0
#endif

#ifndef FORGETS
#define FORGETS 0
#endif

#define ALL 7
#define HAS(set, node) ((set) & (node))
#define QUORUM(set) ((set) == 3 || (set) >= 5)
#define EACH(action) action(1); action(2); action(4)

byte voted;                 /* all votes ever cast */
byte held, durable;         /* the stores that show the value, and those that keep it in a crash */
byte learned, erased;
byte fresh, cut;            /* the journals with an entry after the round's cut, and before it */
byte complete = ALL;
byte lacking;               /* the journals that have dropped an undecided vote */
byte session;               /* the nodes that have not crashed since the round opened them */
byte crashes;

byte trusted, seen;
bool was_decided, scans, named, proven, needs_all;

#define CHECK(name, condition) name = (condition); assert(name); name = false
bool has_all_copies, copies_a_decision, stays_erased, is_unreached;

#define EVENTS(n) \
    :: d_step { !HAS(held | erased, n) -> printf("%d votes\n", n); \
        voted = voted | n; held = held | n; durable = durable | n; fresh = fresh | n } \
    :: d_step { ERASES && QUORUM(voted) && !HAS(erased, n) -> printf("%d erases\n", n); \
        erased = erased | n; held = held & ~n; durable = durable & ~n; learned = learned & ~n } \
    :: d_step { crashes < CRASHES -> printf("%d crashes\n", n); crashes++; \
        held = held & (durable | ~n); learned = learned & held; \
        fresh = fresh & ~n; cut = cut & ~n; complete = complete & ~n; lacking = lacking & ~n; session = session & ~n }

active proctype World() {
end: do
    EVENTS(1)
    EVENTS(2)
    EVENTS(4)
    od
}

#ifdef SABOTAGE_SYNC_AFTER_CRASH
#define ASK(n, action) atomic { action }
#else
#define ASK(n, action) atomic { if :: HAS(session, n) -> action :: else -> goto round fi }
#endif

#define OPEN(n) d_step { \
    session = session | n; cut = cut | HAS(fresh, n); fresh = fresh & ~n; \
    trusted = trusted | HAS(complete, n); named = named || HAS(cut, n); needs_all = needs_all || HAS(lacking, n) }

#ifdef SABOTAGE_COPY_A_VOTE
#define PROVES(n) seen
#else
#define PROVES(n) (QUORUM(seen) || HAS(learned, n))
#endif
#define READ(n) ASK(n, seen = seen | HAS(held, n); proven = proven || PROVES(n))

inline store(n) {
    if
#ifdef SABOTAGE_REPAIR_WHAT_IS_ERASED
    :: proven && !HAS(seen, n) ->
#else
    :: proven && !HAS(seen | erased, n) ->
#endif
        printf("%d gets a copy\n", n);
        CHECK(copies_a_decision, QUORUM(voted));
        CHECK(stays_erased, !HAS(erased, n));
        held = held | n; learned = learned | n
#ifndef SABOTAGE_FORGET_OPEN_VOTES
    :: !proven && seen -> fresh = fresh | n
#endif
    :: FORGETS && !proven && seen -> lacking = lacking | n
    :: else
    fi
}
#define STORE(n) ASK(n, store(n))
#define SYNC(n) ASK(n, durable = durable | HAS(held, n))

#ifdef SABOTAGE_COMPLETE_WITHOUT_SCAN
#define FINISH(n) ASK(n, complete = complete | n; cut = cut & ~n)
#else
#define FINISH(n) ASK(n, if :: scans -> complete = complete | n :: else -> cut = cut & ~n fi)
#endif

active proctype Coordinator() {
round:
    atomic { session = 0; trusted = 0; seen = 0; named = false; proven = false; scans = false; needs_all = false; was_decided = QUORUM(voted) };
    EACH(OPEN);
    if
    :: scans = true
#ifdef SABOTAGE_TRUST_ANY_JOURNAL
    :: true
#elif defined(SABOTAGE_TRUST_LACKING_JOURNALS)
    :: QUORUM(trusted)
#else
    :: trusted == ALL || (QUORUM(trusted) && !needs_all)
#endif
    fi;
    if
    :: scans || named -> EACH(READ); EACH(STORE)
    :: else
    fi;
#ifndef SABOTAGE_NO_SYNC
    EACH(SYNC);
#endif
    EACH(FINISH);
    atomic {
        printf("in sync\n");
        CHECK(has_all_copies, !was_decided || erased || durable == ALL);
#ifdef REACH_CAUGHT_UP
        CHECK(is_unreached, !(proven && seen != ALL && !scans && trusted != ALL));
#endif
        goto round
    }
}
