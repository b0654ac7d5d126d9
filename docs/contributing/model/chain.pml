/*
 * A chain of backups (src/Actors.Protocol/Node/Backups/Increment.cs, OpenRegisters.cs, ChainPosition.cs), for Spin: one register of three
 * acceptors, and any number of cuts, each from any quorum.
 *
 *   1. A store notes each change with the change itself. A node is a source only if it has all notes since a cut that has read it.
 *   2. An increment reads the register from all its sources if any of them has noted it, or if it is open.
 *   3. It is open if the sources differ and prove no decision. While a node is missing, only a decision closes it.
 *   4. No increment is of an earlier generation than its parent. A source that lags by a purge counts as empty.
 *
 * A cut is one step, and so is the first phase of a ballot. Sets of nodes are masks.
 */

#ifndef BALLOTS
#define BALLOTS 1                          /* classic ones, in each life; 0 is the fast round */
#endif
#ifndef PURGES
#define PURGES 0                           /* 0 or 1 */
#endif

byte promised[3], ballot[3], value[3];     /* value 0 is nothing */
byte sent[BALLOTS + 1], voters[BALLOTS + 1];
byte chosen;
byte current = 7;                          /* the nodes that have applied the last purge */
byte generation;

byte noted;                                /* the nodes with a note after their cursor */
byte cursors, lost;                        /* those with a cursor, and those of them that have dropped their notes */
byte folded, chain_generation;
bool open;

/* Within one step only. */
byte i, best, top, votes, seen, cut_generation, whole, rereads, stays, has_chosen, equals_full, is_unreached;

inline forget() {
    i = 0; best = 0; top = 0; votes = 0; seen = 0; cut_generation = 0; whole = 0; rereads = 0; stays = 0
}

#define IN(set, n) ((set) >> (n) & 1)
#define SIZE(set) (IN(set, 0) + IN(set, 1) + IN(set, 2))
#define GENERATION(set) ((set & current) -> generation : 0)

/* The leading pair of some nodes, and how many of them hold it. */
inline merge(set) {
    best = 0; top = 0; votes = 0;
    for (i : 0 .. 2) {
        if
        :: IN(set, i) && value[i] && (!best || ballot[i] > top || (ballot[i] == top && value[i] < best)) ->
            best = value[i]; top = ballot[i]; votes = 1
        :: IN(set, i) && value[i] && ballot[i] == top && value[i] == best -> votes++
        :: else
        fi
    }
}

inline vote(n, b, v) {
    printf("node %d accepts %d at ballot %d\n", n, v, b);
    promised[n] = b; ballot[n] = b; value[n] = v;
    noted = noted | (1 << n & cursors & ~lost);
    merge(current);
    if :: b > 0 -> voters[b] = voters[b] | 1 << n :: else fi;
    if :: votes == 3 || SIZE(voters[b]) == 2 -> chosen = v :: else fi
}

inline prepare(set, b, own) {
    merge(set);
    sent[b] = (best -> best : own);
    printf("nodes %d (a mask) promise ballot %d\n", set, b);
    for (i : 0 .. 2) { promised[i] = (IN(set, i) -> b : promised[i]) };
    noted = noted | (set & cursors & ~lost)
}

inline purge(n) {
    printf("node %d purges\n", n);
    promised[n] = 0; ballot[n] = 0; value[n] = 0;
#ifndef SABOTAGE_PURGE_WITHOUT_NOTE
    noted = noted | (1 << n & cursors & ~lost);
#endif
    current = current | 1 << n
}

inline cut(set) {
    cut_generation = GENERATION(set);
    seen = (cut_generation == generation -> set & current : set);
    merge(seen);
    whole = best;
#ifdef SABOTAGE_NOTES_OF_ONE_SOURCE
    rereads = !cursors || open || (noted & set & -set);
#else
    rereads = !cursors || open || (noted & set);
#endif
#ifdef SABOTAGE_READ_WHERE_NOTED
    if :: noted & set -> merge(seen & noted) :: else fi;
#endif
#ifdef REACH_REMOVED
    is_unreached = !(open && !(noted & set) && folded && !best);
    assert(is_unreached);
#endif
    cursors = (cursors -> cursors : set);
#ifdef SABOTAGE_CLOSE_WITHOUT_A_NODE
    stays = false;
#else
    stays = open && cursors != set;
#endif
    if
    :: rereads ->
        folded = best;
#ifndef SABOTAGE_FORGET_OPEN_REGISTERS
        open = votes < (top -> 2 : 3) && (stays || (best && votes < SIZE(set)))
#endif
    :: else
    fi;
    noted = noted & ~set; chain_generation = cut_generation;
    printf("cut of nodes %d (a mask): the chain has %d, a full backup %d\n", set, folded, whole);
    has_chosen = !chosen || folded == chosen;
    assert(has_chosen);
#ifdef LEMMAS
    equals_full = folded == whole;
    assert(equals_full)
#endif
}

#ifdef SABOTAGE_SOURCE_WITHOUT_NOTES
#define HAVE_NOTES(set) true
#else
#define HAVE_NOTES(set) (!(set & (lost | ~cursors)))
#endif
#ifdef SABOTAGE_CUT_BEFORE_PURGE
#define FOLLOWS(set) true
#else
#define FOLLOWS(set) (GENERATION(set) >= chain_generation)
#endif

#define CUT(set) :: d_step { !cursors || (HAVE_NOTES(set) && FOLLOWS(set)) -> cut(set); forget() }
#define OTHERS (7 - (1 << node))
#define MAY_PROMISE(n) (n == node || (IN(current, n) && promised[n] < round))

active proctype World() {
    byte node, round, wish;
    do
    CUT(3) CUT(5) CUT(6) CUT(7)
    :: atomic {
        select(node : 0 .. 2); select(round : 0 .. BALLOTS); select(wish : 1 .. 2);
        if
        :: d_step { IN(current, node) && !promised[node] && !value[node] -> vote(node, 0, wish) }
        :: d_step { !sent[round] && MAY_PROMISE(0) && MAY_PROMISE(1) && MAY_PROMISE(2) -> prepare(OTHERS, round, wish) }
        :: d_step { IN(current, node) && sent[round] && promised[node] <= round && ballot[node] < round -> vote(node, round, sent[round]) }
        :: d_step { !IN(current, node) -> purge(node) }
        :: IN(cursors & ~lost, node) -> printf("node %d drops its notes\n", node); lost = lost | 1 << node; noted = noted & OTHERS
        :: IN(lost, node) && cursors == 7 -> printf("node %d leaves the chain\n", node); cursors = OTHERS; lost = lost & OTHERS
        :: else
        fi;
        node = 0; round = 0; wish = 0; forget() }
    :: d_step { chosen && generation < PURGES ->
        printf("a purge is decided\n");
        for (i : 0 .. BALLOTS) { sent[i] = 0; voters[i] = 0 };
        generation++; current = 0; chosen = 0; forget() }
    od
}
