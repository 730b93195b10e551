/*
 * The withdrawals of cases.ts for SPIN. Operation n withdraws n + 1. It returns early if the balance is too low, and
 * otherwise takes a lock and checks again. The account covers half of the total.
 */
short balance = N * (N + 1) / 4;
bool locked;

active [N] proctype withdraw() {
  short held;
  if
  :: balance <= _pid
  :: balance > _pid ->
    d_step { !locked -> locked = true }
    if
    :: balance <= _pid
    :: d_step { balance > _pid -> held = balance }
      d_step { balance = held - (_pid + 1); held = 0; assert(balance >= 0) }
    fi;
    locked = false
  fi;
  /* A process that exits would take one more step, and add states that the solver does not have. */
end:
  false
}
