/*
 * The counter of cases.ts for SPIN: each of N operations reads, adds its amount, and writes.
 * Operation n adds 2^n.
 */
byte counter;

active [N] proctype add() {
  byte held;
  held = counter;
  held = held + (1 << _pid);
  d_step { counter = held; held = 0; assert(counter > 0) }
  /* A process that exits would take one more step, and add states that the solver does not have. */
end:
  false
}
