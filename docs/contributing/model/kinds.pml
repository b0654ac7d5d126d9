/*
 * Kinds of stores (src/Actors.Protocol/Node/Identity/StoreHistory.cs, StoreKinds.cs), for Spin: node 3 takes the place of node 0 among the
 * acceptors of one register of the application. Any node may run without the store of such registers, and add it at any later start.
 *
 *   1. The change is refused if the heir lacks the store, and a node has it. Settings may change afterwards.
 *   2. An heir without the store finishes only if fewer than two nodes had it before the change. Node 0 deletes its copy only when the
 *      heir has finished, and all nodes have the store.
 *   3. A store that the heir adds after it has finished votes only if fewer than two nodes had theirs before the change.
 *
 * With EARLIER, any of these steps but the last may be taken by 0.5, which checks nothing, and does not record when a store was added.
 *
 * A vote is one step: ballots and inheritance of promises are what reconfiguration.pml is for. A quorum that holds nothing takes any
 * value; otherwise it takes the one that it holds. The bindings are registers, which are read one by one.
 */

#define HEIR 3
#define NEVER 3                            /* as the epoch since which a node has the store */
#define UNKNOWN 2                          /* added by 0.5 */

byte epoch;
byte since[4] = NEVER;                     /* the bindings */
byte held[4];                              /* what the store of a node holds; 0 is nothing */
byte chosen;
bool chosen_before;                        /* in epoch 0 */
bool wants;                                /* the settings of the heir have the store */
bool finished, refused, by_earlier;
bool too_late;                             /* the heir has changed its settings, or a node has added the store, since the check */

#define HAS(n) (since[n] != NEVER)
#define HAD(n) (since[n] == 0 || since[n] == UNKNOWN)
#define ACCEPTS(n) (HAS(n) && (epoch == 0 -> n != HEIR : n != 0))

#ifdef EARLIER
#define BY_EARLIER true
#else
#define BY_EARLIER false
#endif

#define DECIDE(a, b) \
    :: atomic { ACCEPTS(a) && ACCEPTS(b) -> \
        if :: held[a] -> v = held[a] :: held[b] -> v = held[b] :: !held[a] && !held[b] -> v = 1 :: !held[a] && !held[b] -> v = 2 fi; \
        printf("nodes %d and %d choose %d\n", a, b, v); \
        assert(chosen == 0 || chosen == v); \
        held[a] = v; held[b] = v; chosen = v; v = 0 }

active proctype Callers() {
    byte v;
end:do
    DECIDE(0, 1) DECIDE(0, 2) DECIDE(1, 2) DECIDE(1, HEIR) DECIDE(2, HEIR)
    od
}

active [3] proctype Founder() {
    byte n = _pid - 1;
    atomic {
        if
        :: since[n] = epoch
        :: BY_EARLIER -> since[n] = UNKNOWN
        fi;
        too_late = true;
        printf("node %d binds the store in epoch %d\n", n, epoch)
    }
}

active proctype Operator() {
    if
    :: wants = true
    :: skip
    fi;
end:atomic {
        if
#ifdef SABOTAGE_ACCEPT_ANY_STORES
        :: true
#else
        :: wants || !(HAS(0) || HAS(1) || HAS(2))
#endif
        :: BY_EARLIER -> by_earlier = true
        fi;
        epoch = 1;
        chosen_before = chosen != 0;
        too_late = false;
        printf("node 3 is added\n")
    }
    atomic { wants = !wants; too_late = true }
}

/* How many nodes had the store before the change. Others may bind theirs between two reads. */
inline count_holders() {
    holders = HAD(0);
    holders = holders + HAD(1);
    holders = holders + HAD(2)
}

#define INHERIT(a, b) :: atomic { wants && HAS(a) && HAS(b) -> held[HEIR] = (held[a] -> held[a] : held[b]); since[HEIR] = 1 }

active proctype Heir() {
    byte holders;
end:epoch == 1;
end_inherit:
    do
    INHERIT(0, 1); break
    INHERIT(0, 2); break
    INHERIT(1, 2); break
    :: !wants && BY_EARLIER -> by_earlier = true; break
    :: !wants ->
        count_holders();
#ifdef SABOTAGE_SETTLE_WITHOUT_STORE
        holders = 0;
#endif
        atomic {
            if
            :: holders < 2 -> bool is_inherited = !chosen_before; assert(is_inherited); break
            :: else -> bool can_finish = too_late || by_earlier; assert(can_finish); holders = 0
            fi
        }
    od;
    atomic { finished = true; printf("node 3 has finished\n") }
    if
    :: HAS(HEIR)
    :: else ->
        count_holders();
#ifdef SABOTAGE_VOTE_WITH_EMPTY_STORE
        holders = 0;
#endif
        if
        :: holders < 2 -> since[HEIR] = 1; printf("node 3 votes with an empty store\n")
        :: else -> refused = true
        fi;
#ifdef ADMITS
        bool is_admitted = !refused;       /* whatever the order in which a cluster adds the store */
        assert(is_admitted);
#endif
#ifdef REACH_ADDED_LATER
        bool is_unreached = refused || !chosen;
        assert(is_unreached)
#endif
    fi
}

active proctype Cleaner() {
end:atomic {
#ifdef SABOTAGE_DELETE_WITHOUT_STORE
        finished ->
#else
        finished && HAS(1) && HAS(2) && HAS(HEIR) ->
#endif
        bool is_displaced = !held[0] || HAS(HEIR);
        assert(is_displaced);
        held[0] = 0
    }
}
