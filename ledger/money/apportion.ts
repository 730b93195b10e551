/** A member's relative share of a total. */
export type MemberWeight = { readonly member: string; readonly weight: bigint };

export type MemberShare = { readonly member: string; readonly amount: bigint };

/** A member's exact proportional share, as whole units and a remainder. */
type Quota = { readonly member: string; readonly floor: bigint; readonly remainder: bigint };

/**
 * Divides a total into whole units in proportion to weights, by Hamilton's method. Each member gets their quota
 * rounded toward zero, and the leftover units go to the largest remainders, with ties to the smaller member id. The
 * parts sum to the total and do not depend on the order of the weights. Negating the total negates the parts. The
 * result is sorted by member id.
 *
 * Each weight must be zero or more, each member must appear once, and at least one weight must be positive. Throws
 * otherwise.
 */
export function apportion(total: bigint, weights: readonly MemberWeight[]): readonly MemberShare[] {
  return roundQuotas(total, weights, ({ magnitude, quotas }) =>
    pickLargestRemainders(magnitude, quotas),
  );
}

/**
 * Works like `apportion`, but `expenseId`, a UUID, decides whose part is rounded up. A member's chance of an extra
 * unit equals their remainder, so the extra units rotate among the members and even out over many expenses. This is
 * systematic sampling (Madow, 1949).
 */
export function apportionRotating(
  total: bigint,
  weights: readonly MemberWeight[],
  expenseId: string,
): readonly MemberShare[] {
  return roundQuotas(total, weights, ({ totalWeight, quotas }) =>
    pickBySystematicSampling(totalWeight, quotas, expenseId),
  );
}

type QuotaTable = {
  readonly magnitude: bigint;
  /** The sum of the weights, and the denominator of each remainder. */
  readonly totalWeight: bigint;
  readonly quotas: readonly Quota[];
};

function roundQuotas(
  total: bigint,
  weights: readonly MemberWeight[],
  pickRoundedUp: (quotas: QuotaTable) => ReadonlySet<string>,
): readonly MemberShare[] {
  const totalWeight = weights.reduce((sum, { weight }) => sum + weight, 0n);
  if (totalWeight <= 0n)
    throw new RangeError(`weights add up to ${totalWeight}: expected a positive sum`);
  const magnitude = total < 0n ? -total : total;
  const quotas = weights.map(({ member, weight }): Quota => {
    if (weight < 0n) throw new RangeError(`the weight of ${member} is ${weight}`);
    return {
      member,
      floor: (magnitude * weight) / totalWeight,
      remainder: (magnitude * weight) % totalWeight,
    };
  });
  const roundedUpMembers = pickRoundedUp({ magnitude, totalWeight, quotas });
  return quotas
    .map(({ member, floor }) => {
      const part = roundedUpMembers.has(member) ? floor + 1n : floor;
      return { member, amount: total < 0n ? -part : part };
    })
    .sort((a, b) => (a.member < b.member ? -1 : 1));
}

/** Picks the members with the largest remainders, one for each unit left over. */
function pickLargestRemainders(magnitude: bigint, quotas: readonly Quota[]): ReadonlySet<string> {
  let unitsLeft = quotas.reduce((rest, { floor }) => rest - floor, magnitude);
  const roundedUpMembers = new Set<string>();
  for (const { member } of [...quotas].sort(compareByRemainder)) {
    if (unitsLeft === 0n) break;
    roundedUpMembers.add(member);
    unitsLeft -= 1n;
  }
  return roundedUpMembers;
}

function compareByRemainder(a: Quota, b: Quota): number {
  if (a.remainder !== b.remainder) return a.remainder > b.remainder ? -1 : 1;
  return a.member < b.member ? -1 : 1;
}

/**
 * Lays the remainders end to end, in member id order, and picks the member at the first sample point and at each whole
 * unit after it. Every remainder is shorter than a unit, so no member is picked twice.
 */
function pickBySystematicSampling(
  totalWeight: bigint,
  quotas: readonly Quota[],
  expenseId: string,
): ReadonlySet<string> {
  const roundedUpMembers = new Set<string>();
  let samplePoint = getFirstSamplePoint(totalWeight, expenseId);
  let end = 0n;
  for (const { member, remainder } of [...quotas].sort((a, b) => (a.member < b.member ? -1 : 1))) {
    end += remainder;
    if (samplePoint >= end) continue;
    roundedUpMembers.add(member);
    samplePoint += totalWeight;
  }
  return roundedUpMembers;
}

/**
 * Maps an id evenly to [0, totalWeight), for both random and consecutive ids. The step is `totalWeight` times roughly
 * the golden ratio conjugate (0.618) and is coprime to `totalWeight`, so consecutive ids visit every value before
 * repeating.
 */
function getFirstSamplePoint(totalWeight: bigint, expenseId: string): bigint {
  let step = (totalWeight * 618_034n) / 1_000_000n;
  while (gcd(step, totalWeight) !== 1n) step -= 1n;
  return (BigInt(`0x${expenseId.replaceAll("-", "")}`) * step) % totalWeight;
}

function gcd(a: bigint, b: bigint): bigint {
  return b === 0n ? a : gcd(b, a % b);
}
