/* The log of one state whose slots have one set of acceptors, with trims that ride on accepts: ../design.md#grain-state.
 *
 * A writer proposes slot after slot, and each accept arrives at any time, again or never. Node 3 takes the place of node 2: it reads the
 * slots and then the floors of a quorum, and node 2 cleans up. With PARTS, slot 1 is a part of the version in slot 2. Sets are masks. */

#ifndef PARTS
#define PARTS 0
#endif

#define SLOTS (3 + PARTS)
#define HAS(set, member) (((set) >> (member)) & 1)
#define COUNT(set) (HAS(set, 0) + HAS(set, 1) + HAS(set, 2) + HAS(set, 3))
#define FIRST_OF(slot) (PARTS && (slot) == 2 -> 1 : (slot))

byte floor[4], held[4];     /* held: the slots with a value */
byte voters;                /* those of the open slot */
byte open;                  /* all earlier slots are decided */
byte needed;                /* the first slot of the last decided version */
byte acceptors = 7, ready = 7;
bool is_cleaned;

#define CHECK(name, condition) name = (condition); assert(name); name = false
bool stays_decided, has_the_version, keeps_a_version, is_unreached;

#define LOOKS_OPEN(n, slot) (HAS(ready & acceptors, n) && floor[n] <= slot && !HAS(held[n], slot))
#define IS_SAFE(slot) (slot >= open || LOOKS_OPEN(0, slot) + LOOKS_OPEN(1, slot) + LOOKS_OPEN(2, slot) + LOOKS_OPEN(3, slot) < 2)

/* A backup takes the highest floor. */
inline check() {
    CHECK(stays_decided, IS_SAFE(0) && IS_SAFE(1) && IS_SAFE(2) && IS_SAFE(3));
    CHECK(has_the_version, floor[0] <= needed && floor[1] <= needed && floor[2] <= needed && floor[3] <= needed)
}

inline trim(n, below) {
    if
    :: below > floor[n] -> floor[n] = below; held[n] = held[n] & ~((1 << below) - 1)
    :: else
    fi
}

#ifdef SABOTAGE_RIDE_AFTER_PART
#define RIDES(slot) (slot > 0)
#else
#define RIDES(slot) (slot > 0 && !(PARTS && slot > 1))
#endif

#ifdef SABOTAGE_FLOOR_AT_PROPOSED
#define FLOOR_OF(slot) (slot)
#else
#define FLOOR_OF(slot) (slot - 1)
#endif

#ifdef SABOTAGE_RIDE_WITHOUT_VERSION
#define MAY_TRIM(n, slot) true
#else
#define MAY_TRIM(n, slot) HAS(held[n], slot - 1)
#endif

inline accept(n, slot) {
    printf("%d accepts slot %d\n", n, slot);
    held[n] = held[n] | (1 << slot);
    if
    :: RIDES(slot) && MAY_TRIM(n, slot) -> trim(n, FLOOR_OF(slot)); CHECK(keeps_a_version, HAS(held[n], floor[n]))
    :: else
    fi;
    voters = (slot == open -> voters | (1 << n) : voters);
    if
    :: COUNT(voters & acceptors) >= 2 -> needed = (PARTS && slot == 1 -> needed : FIRST_OF(slot)); open++; voters = 0
    :: else
    fi;
    check()
}

#define ACCEPT(n, slot) :: d_step { slot < SLOTS && slot <= open && HAS(ready & acceptors, n) && slot >= floor[n] -> accept(n, slot) }
#define EVENTS(n) ACCEPT(n, 0) ACCEPT(n, 1) ACCEPT(n, 2) ACCEPT(n, 3)

#ifdef SABOTAGE_CLEAN_BEFORE_SETTLED
#define MAY_CLEAN !HAS(acceptors, 2)
#else
#define MAY_CLEAN HAS(ready, 3)
#endif

active proctype Nodes() {
end: do
    EVENTS(0)
    EVENTS(1)
    EVENTS(2)
    EVENTS(3)
    :: d_step { MAY_CLEAN && !is_cleaned -> printf("2 cleans up\n"); is_cleaned = true; floor[2] = 0; held[2] = 0 }
    od
}

#define READ_SLOTS(n) d_step { printf("3 reads the slots of %d\n", n); held[3] = held[3] | held[n] }
#define READ_FLOOR(n) d_step { printf("3 reads the floor of %d\n", n); trim(3, floor[n]) }

active proctype Heir() {
    byte one, other;
    atomic {
        printf("3 takes the place of 2\n");
        acceptors = 11;
        if :: one = 0; other = 1 :: one = 0; other = 2 :: one = 1; other = 2 fi
    };
#ifdef SABOTAGE_FLOORS_FIRST
    READ_FLOOR(one); READ_FLOOR(other);
#endif
    READ_SLOTS(one); READ_SLOTS(other);
#if !defined(SABOTAGE_FLOORS_FIRST) && !defined(SABOTAGE_HEIR_WITHOUT_FLOOR)
    READ_FLOOR(one); READ_FLOOR(other);
#endif
    d_step {
        printf("3 votes\n");
        ready = 15;
        check();
#ifdef REACH_INHERITED_FLOOR
        CHECK(is_unreached, floor[3] == 0)
#endif
    }
}
