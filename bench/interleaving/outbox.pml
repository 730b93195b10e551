/*
 * The outbox of content/demos/interleaving/outbox for SPIN: N writers run `record`, and one relay runs
 * `relay_below_watermark`. A d_step is a transaction. Writers are named 1 to N, and 0 ends a list.
 */
byte taken[N + 1];
byte delivered[N + 1];
bool running[N + 1];
bool visible[N + 1];
hidden byte at, to;

/* Asserts that the delivered events are the first of the visible ones, in the order of their ids. */
inline none_is_skipped() {
  at = 0;
  to = 0;
  do
  :: delivered[to] == 0 -> break
  :: else ->
    if
    :: visible[taken[at]] -> assert(delivered[to] == taken[at]); to++
    :: else
    fi;
    at++
  od;
  skip
}

/* Delivers the events below the lowest id that is still running. */
inline poll() {
  at = 0;
  do
  :: taken[at] != 0 && !running[taken[at]] -> delivered[at] = taken[at]; at++
  :: else -> break
  od;
  none_is_skipped()
}

active [N] proctype record() {
  d_step {
    at = 0;
    do
    :: taken[at] != 0 -> at++
    :: else -> break
    od;
    taken[at] = _pid + 1;
    running[_pid + 1] = true
  }
  d_step { visible[_pid + 1] = true; running[_pid + 1] = false; none_is_skipped() }
  /* A process that exits would take one more step, and add states that the solver does not have. */
end:
  false
}

active proctype relay() {
  d_step { poll() }
  d_step { poll() }
end:
  false
}
