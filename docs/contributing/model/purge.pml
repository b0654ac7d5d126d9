/*
 * The purge of a cleared state (docs/contributing/design.md, "Purges"), for Spin: one grain's log over several lives, a slow writer among others,
 * collectors, and messages that come late (LATE_ACCEPT, LATE_HINT).
 *
 *   life 0:  state, tombstone, closed(2)          list[1] = not listed, list[2] = listed: a node that applies it deletes life 0
 *   life 1:  state, ...                           the slots begin at 0 again
 *
 * Each message carries a generation s, and is meant for the life that was current in s. A node answers if it has applied list s and no
 * later list that names the log. It may refuse any s below its own generation, truly or not, and then tells its own.
 *
 * That a slot of one life, and a list, are decided once is what paxos.pml is for. So a "node" here stands for any quorum, and one answer
 * ends an operation. There are two, because the quorums of two slots need not share a node.
 *
 * Asserted: a read returns the latest version; a write replaces only the version that it has read, and takes effect once; no state is
 * lost; the owner of a slot has won the slot before it in the same life. With SEAL: a write that has failed before the clear of an absent
 * state takes no effect afterwards.
 */

#ifndef WRITES
#define WRITES 3                           /* writes and clears in all; their ids are 1 to WRITES */
#endif
#ifndef GENERATIONS
#define GENERATIONS 4                      /* enough for two purges */
#endif
#ifndef COLLECTORS
#define COLLECTORS 2                       /* each tries once */
#endif
#ifdef SEAL
#define LATE_ACCEPT
#define SLOTS (WRITES + COLLECTORS + 2)
#else
#define SLOTS (WRITES + COLLECTORS + 1)
#endif
#define LIVES (COLLECTORS + 1)

#define NOTHING 0                          /* an undecided slot or list; an empty log; an absent state */
#define TOMBSTONE(id) (8 + (id))           /* a state is its id */
#define CLOSED(g) (16 + (g))
#define TRIMMED 32
#define ID(v) ((v) & 7)
#define STATE(v) ((v) < 8 -> (v) : NOTHING)
#define IS_CLOSED(v) ((v) >= 16 && (v) < TRIMMED)
#define GENERATION(v) ((v) - 16)
#define UNLISTED 1
#define LISTED 2

byte slots[LIVES * SLOTS];
byte end[LIVES], floor[LIVES];             /* the first undecided slot; the first that is not trimmed */
byte list[GENERATIONS + 2];
byte lists;                                /* how many are decided */
byte applied[2], life[2], purged[2];       /* of a node: its generation, the life that it holds, the generation in which that began */
byte ids;                                  /* those that were drawn */

byte late_s, late_slot, late_value, late_over; /* one Accept that stays in the network */

byte latest, latest_life, effects;         /* for the assertions only: the state, its life, the ids that have won */
bit read_is_latest = 1, one_winner = 1, takes_effect_once = 1, nothing_is_lost = 1, one_owner = 1, stays_erased = 1, is_unreached = 1;
byte failed, ended;                        /* the id of a write that was given up; the same once a clear has ended it */
#define CHECK(name, condition) name = (condition); assert(name)

#define SLOT(l, i) slots[(l) * SLOTS + (i)]
#define LAST(l) (end[l] == 0 -> NOTHING : SLOT(l, end[l] - 1))
#define ALL_HAVE_APPLIED(g) (applied[1] >= (g))
#define IS_CLOSING (IS_CLOSED(LAST(latest_life)) && list[GENERATION(LAST(latest_life))] == NOTHING)
#define IS_OPEN (life[0] == latest_life && !IS_CLOSING)

#ifdef SABOTAGE_ANSWER_WHILE_LAGGING
#define ANSWERS(n, s) (purged[n] <= (s))
#else
#define ANSWERS(n, s) (purged[n] <= (s) && (s) <= applied[n])
#endif
#define REFUSES(n, s) ((s) < applied[n])
#define EITHER(option) :: option(0) :: option(1)

/* A value reaches a slot of a life. `over` is the state that its writer has read. */
inline decide(l, i, v, over) {
    if
    :: SLOT(l, i) == NOTHING ->
        printf("slot %d of life %d is %d\n", i, l, v);
        if
        :: !IS_CLOSED(v) ->
            CHECK(takes_effect_once, !(effects & (1 << ID(v))));
            CHECK(stays_erased, ended == NOTHING || v != ended);
            CHECK(one_winner, over == latest);
            CHECK(nothing_is_lost, l == latest_life && i == end[l]);
#ifdef REACH_WRITTEN_IN_THIRD_LIFE
            CHECK(is_unreached, l < 2 || STATE(v) == NOTHING);
#endif
            effects = effects | (1 << ID(v));
            latest = STATE(v)
        :: else
        fi;
        SLOT(l, i) = v;
        end[l] = (i == end[l] -> i + 1 : end[l])
    :: else
    fi
}

inline decide_list(g, v) {
    if
    :: list[g] == NOTHING ->
        printf("list %d is %d\n", g, v);
        list[g] = v; lists++;
        if
        :: v == LISTED -> CHECK(nothing_is_lost, latest == NOTHING); latest_life++
        :: else
        fi
    :: else
    fi
}

/* Node 1 is the one that lags. */
#define APPLY(n) d_step { applied[n] < (n == 0 -> lists : applied[0]) -> applied[n]++; \
    printf("node %d applies list %d\n", n, applied[n]); \
    if :: list[applied[n]] == LISTED -> life[n]++; purged[n] = applied[n] :: else fi }

#ifdef SABOTAGE_LATE_ACCEPT
#define TAKES_ACCEPT(n) true
#else
#define TAKES_ACCEPT(n) ANSWERS(n, late_s)
#endif
#define DELIVER(n) d_step { late_value != NOTHING && TAKES_ACCEPT(n) && SLOT(life[n], late_slot) == NOTHING -> \
    decide(life[n], late_slot, late_value, late_over); late_s = 0; late_slot = 0; late_value = NOTHING; late_over = NOTHING }

active proctype Nodes() {
end_of_nodes:
    do
    EITHER(APPLY)
    EITHER(DELIVER)
    od
}

/* A hint about the last slot: the Learn of its decision, or a Trim of the slots below it. */
#ifdef SABOTAGE_LATE_LEARN
#define TAKES_LEARN(n) true
#else
#define TAKES_LEARN(n) ANSWERS(n, s)
#endif
#ifdef SABOTAGE_LATE_TRIM
#define TAKES_TRIM(n) true
#else
#define TAKES_TRIM(n) ANSWERS(n, s)
#endif
#define HINT(n) d_step { end[life[n]] > 0 -> s = purged[n]; slot = end[life[n]] - 1; value = LAST(life[n]) }
#define LEARN(n) d_step { TAKES_LEARN(n) && SLOT(life[n], slot) == NOTHING -> decide(life[n], slot, value, latest) }
#define TRIM(n) d_step { TAKES_TRIM(n) && slot > 0 -> printf("life %d is trimmed below %d\n", life[n], slot); \
    CHECK(nothing_is_lost, slot < end[life[n]] || STATE(LAST(life[n])) == NOTHING); floor[life[n]] = slot; s = 0; slot = 0; value = 0 }

#ifdef LATE_HINT
active proctype Hints() {
    byte s, slot, value;
end_of_sending:
    if
    EITHER(HINT)
    fi;
end_of_delivery:
    if
    EITHER(LEARN)
    EITHER(TRIM)
    fi
}
#endif

/* All other writers. They do at once what the assertions allow a writer to do. */
active proctype Others() {
end_of_others:
    do
    :: d_step { IS_OPEN && ids < WRITES -> ids++; decide(latest_life, end[latest_life], ids, latest) }
    :: d_step { IS_OPEN && ids < WRITES && latest != NOTHING -> ids++; decide(latest_life, end[latest_life], TOMBSTONE(ids), latest) }
    :: d_step { IS_CLOSING -> decide_list(GENERATION(LAST(latest_life)), UNLISTED) }
    od
}

#define MAY_BE_PURGED (IS_CLOSED(last) && GENERATION(last) > s)
/* A list is trimmed once all nodes have applied it. */
#define IS_LISTED_OR_TRIMMED (list[GENERATION(last)] == LISTED || ALL_HAVE_APPLIED(GENERATION(last)))

#ifdef SABOTAGE_ETAG_IS_THE_SLOT
#define IS_UNCHANGED (last != NOTHING && slot == sent_slot && (STATE(last) == NOTHING) == (over == NOTHING))
#else
#define IS_UNCHANGED (last != NOTHING && last == sent_after)
#endif
/* The collector lets a tombstone age, so a value that was sent under s is purged in s + 2 at the earliest. */
#ifdef SABOTAGE_REPEAT_ON_ANY_EMPTY_LOG
#define HAS_NOT_WON (last == NOTHING)
#else
#define HAS_NOT_WON (last == NOTHING && s <= sent_s + 1)
#endif

mtype = { reading, checking, idle, passing, waiting };

inline forget_the_send() { is_sent = false; sent_s = 0; sent_slot = 0; sent_after = NOTHING }

inline read_again() {
#ifndef SABOTAGE_OWNER_OF_TWO_LIVES
    won = NOTHING; owned = 0;
#endif
    slot = 0; last = NOTHING; is_stale = false; phase = reading
}

inline send() {
    printf("the writer sends %d for slot %d under generation %d\n", own, slot, s);
    is_sent = true; sent_s = s; sent_slot = slot; sent_after = last; phase = waiting
}

inline write() {
    if
#ifndef SABOTAGE_WRITE_PAST_CLOSED
    :: MAY_BE_PURGED -> phase = passing
#endif
    :: else -> send()
    fi
}

/* A write whose message was refused goes on only if it cannot have won. Otherwise it has won, conflicts, or its outcome is unknown. */
inline on_read() {
    printf("the writer reads %d under generation %d\n", last, s);
    CHECK(read_is_latest, !is_stale);
    if
    :: own != NOTHING && (IS_UNCHANGED || (over == NOTHING && (is_sent -> HAS_NOT_WON : STATE(last) == NOTHING))) ->
#ifdef REACH_REPEATED_IN_A_NEW_LIFE
        CHECK(is_unreached, !is_sent || sent_slot <= slot);
#endif
#ifdef SABOTAGE_FORGET_THE_FIRST_SEND
        forget_the_send();
#endif
        write()
    :: else -> own = NOTHING; over = NOTHING; forget_the_send(); phase = idle
    fi
}

inline read(n) {
    slot = end[life[n]]; last = LAST(life[n]); is_stale = (STATE(last) != latest);
    if
#ifndef SABOTAGE_CLOSED_MEANS_ABSENT
    :: MAY_BE_PURGED -> phase = checking
#endif
    :: else -> on_read()
    fi
}

inline on_refusal(n) {
    printf("node %d refuses generation %d\n", n, s);
    s = applied[n];
    if
#ifdef SABOTAGE_REFUSAL_MEANS_ABSENT
    :: phase == reading -> is_stale = (latest != NOTHING); on_read()
#endif
#ifdef SABOTAGE_OLD_ACTIVATION_KEEPS_ITS_SLOT
    :: phase == waiting -> send()
#endif
    :: else -> read_again()
    fi
}

inline on_winner(n) {
    last = SLOT(life[n], slot); slot++; forget_the_send();
    if
    :: IS_CLOSED(last) -> write()
    :: last == own -> won = own; owned = slot; own = NOTHING; over = NOTHING; phase = idle
    :: else -> own = NOTHING; over = NOTHING; read_again()
    fi
}

#define READ(n) d_step { phase == reading && ANSWERS(n, s) -> read(n) }
#define REFUSAL(n) d_step { (phase == reading || phase == waiting) && REFUSES(n, s) -> on_refusal(n) }
#define ACCEPT(n) d_step { phase == waiting && ANSWERS(n, s) && SLOT(life[n], slot) == NOTHING -> \
    CHECK(one_owner, owned == 0 || owned != slot || SLOT(life[n], slot - 1) == won); decide(life[n], slot, own, over) }
#define WINNER(n) d_step { phase == waiting && ANSWERS(n, s) && SLOT(life[n], slot) != NOTHING -> on_winner(n) }
#define FORGOTTEN(n) d_step { phase == waiting && ANSWERS(n, s) && slot < floor[life[n]] -> read_again() }

active proctype Writer() {
    mtype phase = reading;
    byte s, slot, last;                    /* its position: the generation, the next slot, and the record before that */
    byte own, over;                        /* the write under way, and the state that it replaces */
    bool is_sent;                          /* whether `own` may have won */
    byte sent_s, sent_slot, sent_after;    /* its position when it sent it last */
    byte won, owned;                       /* what it has won last, and the slot that it therefore owns */
    bool is_stale;
end_of_writer:
    do
    EITHER(READ)
    EITHER(REFUSAL)
    EITHER(ACCEPT)
    EITHER(WINNER)
    EITHER(FORGOTTEN)
    :: d_step { phase == checking && list[GENERATION(last)] != LISTED -> on_read() }
    :: d_step { phase == passing && list[GENERATION(last)] != LISTED -> decide_list(GENERATION(last), UNLISTED); send() }
    :: d_step { (phase == checking || phase == passing) && IS_LISTED_OR_TRIMMED -> s = GENERATION(last); read_again() }
    :: d_step { phase == idle && ids < WRITES -> ids++; own = ids; over = STATE(last); write() }
    :: d_step { phase == idle && ids < WRITES -> ids++; own = TOMBSTONE(ids); over = STATE(last); write() }
    :: d_step { phase == idle -> read_again() }
#ifdef LATE_ACCEPT
    :: d_step { phase == waiting && late_value == NOTHING -> late_s = s; late_slot = slot; late_value = own; late_over = over }
#endif
#ifdef SEAL
    :: d_step { phase == waiting && failed == NOTHING && STATE(own) != NOTHING && late_value == own -> printf("the write of %d fails\n", own); \
        failed = own; own = NOTHING; over = NOTHING; forget_the_send(); read_again() }
#endif
    od
}

/* One clear of an absent state, after the failed write. It decides no list, so it cancels no purge. */
#ifdef SEAL
#define SEALED TOMBSTONE(0)
#define HAS_FAILED_WON (effects & (1 << failed))
#ifdef SABOTAGE_CLOSED_NEEDS_NO_SEAL
#define NEEDS_NO_SEAL IS_CLOSED(last)
#else
#define NEEDS_NO_SEAL (MAY_BE_PURGED && list[GENERATION(last)] == NOTHING)
#endif
#define LOOK(n) d_step { phase == reading && STATE(LAST(life[n])) == NOTHING -> \
    s = applied[n]; slot = end[life[n]]; last = LAST(life[n]); open = (HAS_FAILED_WON -> NOTHING : failed); phase = checking }
#define SEAL_AT(n) d_step { phase == waiting && ANSWERS(n, s) && SLOT(life[n], slot) == NOTHING -> decide(life[n], slot, SEALED, NOTHING); confirm() }

inline look_again() { s = 0; slot = 0; last = NOTHING; open = NOTHING; phase = reading }

inline confirm() {
    printf("the clear is confirmed\n");
    CHECK(stays_erased, open == NOTHING || !HAS_FAILED_WON);
#ifdef REACH_CLEARED_WHILE_CLOSING
    CHECK(is_unreached, phase == waiting || open == NOTHING);
#endif
    ended = open; look_again(); phase = idle
}

active proctype Sealer() {
    mtype phase = reading;
    byte s, slot, last;
    byte open;                             /* the failed write, unless it had won before the read */
end_of_failure:
    failed != NOTHING;
end_of_sealer:
    do
    EITHER(LOOK)
    EITHER(SEAL_AT)
    :: d_step { phase == checking && NEEDS_NO_SEAL -> confirm() }
    :: d_step { phase == checking && (!MAY_BE_PURGED || list[GENERATION(last)] == UNLISTED) -> phase = waiting }
    :: d_step { phase == checking || phase == waiting -> look_again() }
    od
}
#endif

#define FIND(n) d_step { end[life[n]] > 0 && STATE(LAST(life[n])) == NOTHING -> s = applied[n]; slot = end[life[n]] }
#ifdef SABOTAGE_CLOSE_UNDER_A_LATER_GENERATION
#define CLOSING_S (g - 1)
#else
#define CLOSING_S s
#endif
#ifdef SABOTAGE_LIST_ANY_CLOSED
#define IS_TO_BE_LISTED(v) IS_CLOSED(v)
#else
#define IS_TO_BE_LISTED(v) ((v) == CLOSED(g))
#endif
#define CLOSE(n) d_step { ANSWERS(n, CLOSING_S) -> decide(life[n], slot, CLOSED(g), NOTHING); \
    is_closed = IS_TO_BE_LISTED(SLOT(life[n], slot)); s = 0; slot = 0 }

active [COLLECTORS] proctype Collector() {
    byte s, slot, g;
    bool is_closed;
end_of_search:
    if
    EITHER(FIND)
    fi;
end_of_generations:
#ifdef SABOTAGE_PURGE_AT_ONCE
    d_step { lists < GENERATIONS -> g = lists + 1 };
#else
    d_step { lists + 2 <= GENERATIONS -> g = lists + 2 };
    d_step { decide_list(g - 1, UNLISTED) };
#endif
#ifndef SABOTAGE_CLOSE_BEFORE_ALL_HAVE_APPLIED
end_of_waiting:
    ALL_HAVE_APPLIED(g - 1);
#endif
end_of_closing:
#ifdef SABOTAGE_PURGE_WITHOUT_CLOSED
    is_closed = true;
#else
    if
    EITHER(CLOSE)
    fi;
#endif
    d_step { decide_list(g, (is_closed -> LISTED : UNLISTED)); g = 0; is_closed = false }
}
