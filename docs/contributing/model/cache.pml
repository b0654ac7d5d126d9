/* One row of a store and its cached copy (RowCache): a writer whose writes may fail, two readers that fill the cache, and eviction at any
   time. A version is a number. A failed write leaves the row as it was, and the next write takes another number. */

#define WRITES 3

byte stored = 1;            /* what RocksDB answers */
byte known = 1;             /* the latest version that a write or a read has returned */
byte failed;                /* a mask of versions */
byte copy, shown_from;      /* copy 0: none */
byte next_write = 1;
bool is_writing;

#define CHECK(name, condition) name = (condition); assert(name); name = false
bool read_is_latest, read_is_stored, is_unreached;

#ifdef SABOTAGE_SHOW_STAGED
#define HIT (copy > 0)
#else
#define HIT (copy > 0 && shown_from <= next_write)
#endif

#if defined(SABOTAGE_KEEP_DURING_WRITE)
#define MAY_KEEP (missed_at == next_write)
#elif defined(SABOTAGE_KEEP_AFTER_WRITE)
#define MAY_KEEP (!is_writing)
#else
#define MAY_KEEP (missed_at == next_write && !is_writing)
#endif

active proctype Writer() {
    byte version = 2;
    do
    :: version < 2 + WRITES ->
        if
        :: d_step { printf("stages %d\n", version); is_writing = true; copy = version; shown_from = next_write + 1 }
        :: d_step { printf("forgets the row for %d\n", version); is_writing = true; copy = 0 }
        fi;
        if
        :: d_step { printf("stores %d\n", version); stored = version };
           d_step { next_write++; is_writing = false; known = version }
        :: d_step {
               printf("fails to store %d\n", version);
               failed = failed | (1 << version);
#ifndef SABOTAGE_KEEP_FAILED
               copy = 0;
#endif
               next_write++;
               is_writing = false
           }
        fi;
        version++
    :: else -> break
    od
}

active [2] proctype Reader() {
    byte least, missed_at, found;
end: do
    ::  d_step { least = known; missed_at = next_write; found = (HIT -> copy : 0) };
        if
        :: found == 0 ->
            d_step { found = stored; printf("%d gets %d\n", _pid, found) };
            d_step { if :: MAY_KEEP -> printf("%d keeps %d\n", _pid, found); copy = found; shown_from = next_write :: else fi }
        :: else ->
#ifdef REACH_WRITTEN_COPY
            CHECK(is_unreached, found == 1);
#endif
            skip
        fi;
        d_step {
            printf("%d reads %d\n", _pid, found);
            CHECK(read_is_stored, found <= stored && !((failed >> found) & 1));
            CHECK(read_is_latest, found >= least);
            known = (found > known -> found : known);
            least = 0; missed_at = 0; found = 0
        }
    od
}

active proctype Eviction() {
end: do
    :: d_step { copy > 0 -> printf("evicts the row\n"); copy = 0 }
    od
}
