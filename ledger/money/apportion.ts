/** A member's relative share of a total. */
export type Weight = { readonly member: string; readonly weight: bigint };

export type Part = { readonly member: string; readonly amount: bigint };

type Quota = { readonly member: string; readonly floor: bigint; readonly remainder: bigint };

/**
 * Shares a total in whole units in proportion to weights: everyone gets their quota rounded toward
 * zero, and the units that are left go to the largest remainders, ties to the smaller member id.
 * (Hamilton's method.) The parts add up to the total, depend on no order, and the parts of the
 * negated total are the negated parts. Comes back by member id.
 *
 * Weights are zero or more, each member once, and at least one weight is positive; throws otherwise.
 */
export function apportion(total: bigint, weights: readonly Weight[]): readonly Part[] {
  return rounded(total, weights, ({ size, quotas }) => membersWithAnExtraUnit(size, quotas));
}

/**
 * Like `apportion`, but `turn`, the UUID of the expense, decides whose part is rounded up. A member's chance
 * of an extra unit equals their remainder, so rounding evens out over many expenses. (Systematic sampling,
 * Madow 1949.)
 */
export function apportionInTurns(
  total: bigint,
  weights: readonly Weight[],
  turn: string,
): readonly Part[] {
  return rounded(total, weights, ({ whole, quotas }) => membersInTurn(whole, quotas, turn));
}

type Quotas = {
  readonly size: bigint;
  /** The sum of the weights, and the denominator of each remainder. */
  readonly whole: bigint;
  readonly quotas: readonly Quota[];
};

function rounded(
  total: bigint,
  weights: readonly Weight[],
  roundedUp: (quotas: Quotas) => ReadonlySet<string>,
): readonly Part[] {
  const whole = weights.reduce((sum, { weight }) => sum + weight, 0n);
  if (whole <= 0n) throw new RangeError(`weights add up to ${whole}: expected a positive sum`);
  const size = total < 0n ? -total : total;
  const quotas = weights.map(({ member, weight }): Quota => {
    if (weight < 0n) throw new RangeError(`the weight of ${member} is ${weight}`);
    return { member, floor: (size * weight) / whole, remainder: (size * weight) % whole };
  });
  const extra = roundedUp({ size, whole, quotas });
  return quotas
    .map(({ member, floor }) => {
      const part = extra.has(member) ? floor + 1n : floor;
      return { member, amount: total < 0n ? -part : part };
    })
    .sort((a, b) => (a.member < b.member ? -1 : 1));
}

/** Picks the members with the largest remainders, one for each unit left over. */
function membersWithAnExtraUnit(size: bigint, quotas: readonly Quota[]): ReadonlySet<string> {
  let left = quotas.reduce((rest, { floor }) => rest - floor, size);
  const extra = new Set<string>();
  for (const { member } of [...quotas].sort(largestRemainderFirst)) {
    if (left === 0n) break;
    extra.add(member);
    left -= 1n;
  }
  return extra;
}

function largestRemainderFirst(a: Quota, b: Quota): number {
  if (a.remainder !== b.remainder) return a.remainder > b.remainder ? -1 : 1;
  return a.member < b.member ? -1 : 1;
}

/**
 * Lays the remainders end to end, in the order of the members' ids, and takes whoever stands at the first
 * mark, and at each whole unit after it. No remainder is as long as a unit, so nobody is taken twice.
 */
function membersInTurn(whole: bigint, quotas: readonly Quota[], turn: string): ReadonlySet<string> {
  const extra = new Set<string>();
  let mark = firstMark(whole, turn);
  let end = 0n;
  for (const { member, remainder } of [...quotas].sort((a, b) => (a.member < b.member ? -1 : 1))) {
    end += remainder;
    if (mark >= end) continue;
    extra.add(member);
    mark += whole;
  }
  return extra;
}

/**
 * Maps an id evenly to [0, whole), for random and for consecutive ids. The step is near the golden section and
 * coprime to `whole`, so it visits every value before repeating.
 */
function firstMark(whole: bigint, turn: string): bigint {
  let step = (whole * 618_034n) / 1_000_000n;
  while (commonDivisor(step, whole) !== 1n) step -= 1n;
  return (BigInt(`0x${turn.replaceAll("-", "")}`) * step) % whole;
}

function commonDivisor(a: bigint, b: bigint): bigint {
  return b === 0n ? a : commonDivisor(b, a % b);
}
