import { formatScaledNumber } from "../tables/scaled-number.ts";
import { joinWithAnd } from "../text/join-with-and.ts";
import { pluralize } from "../text/plural.ts";
import type {
  Admission,
  AdmissionKey,
  AdmissionOperation,
  AdmissionReplay,
  AdmittedIff,
  BoundWhyTrace,
  ModelDrift,
  PropertyWhyTrace,
} from "./admission.ts";
import type { LazyAdmission } from "./encode-admission.ts";
import { withoutRepeatedRange } from "./repeated-range.ts";

/**
 * Formats the result of batch admission, which decides which operations of a batch can safely commit together, as
 * messages for terminals and web pages. User-supplied names are not escaped, so a caller that inserts the messages
 * into markup must escape them.
 */

/** The number of decimal places with which a result's integer amounts are displayed. */
type Scale = Admission["scale"];

/** Formats an integer amount with the user's number of decimal places. */
export function formatUnits(units: string, scale: Scale): string {
  return scale === undefined ? units : formatScaledNumber(BigInt(units), { scale });
}

/** Returns a line such as `5 admitted, 3 deferred, 0 inconclusive`. */
export function formatVerdictCounts(
  operations: Iterable<{ readonly verdict: AdmissionOperation["verdict"] | "failed" }>,
): string {
  const counts = { admitted: 0, deferred: 0, inconclusive: 0, refused: 0, failed: 0 };
  for (const { verdict } of operations) counts[verdict] += 1;
  const refusedClause = counts.refused === 0 ? "" : `, ${counts.refused} refused`;
  const failedClause = counts.failed === 0 ? "" : `, ${counts.failed} failed`;
  return `${counts.admitted} admitted, ${counts.deferred} deferred, ${counts.inconclusive} inconclusive${refusedClause}${failedClause}`;
}

/**
 * Returns the messages that explain why an operation was not admitted. Returns an empty array for an admitted
 * operation.
 */
export function explainOperation(
  operation: AdmissionOperation,
  admission: Pick<Admission, "replay" | "scale" | "database">,
): readonly string[] {
  const { scale, database } = admission;
  switch (operation.verdict) {
    case "admitted":
      return [];
    case "deferred":
      return [
        ...(database?.steps === undefined
          ? []
          : [
              `${operation.id} was decided alone, starting from the result of the operations before it.`,
            ]),
        ...operation.why.flatMap((deferralReason) =>
          "bound" in deferralReason
            ? explainBound(operation.id, deferralReason, scale)
            : explainProperty(operation.id, deferralReason),
        ),
        ...(withoutRepeatedRange(operation) === operation ? explainRange(operation, scale) : []),
        ...(operation.fitsAfterWrite === true
          ? [`${operation.id} would fit on its own after this write.`]
          : []),
      ];
    case "refused":
      return [
        `${operation.id} is refused regardless of balances: it fails the requirement "${operation.rule}".`,
      ];
    case "inconclusive":
      return [
        `${operation.id} is inconclusive: ${explainInconclusive(operation, admission)}.${formatSimilarKeys(operation.about.near)}`,
      ];
  }
}

/** Says how far an operation would go beyond a bound: `5 short` of a lower bound, or `5 over` an upper one. */
export function formatExcess({ shortfall, heldBy }: BoundWhyTrace, scale?: Scale): string {
  return `${formatUnits(shortfall, scale)} ${heldBy.side === "debits" ? "short" : "over"}`;
}

/**
 * Explains a deferral caused by a bound. Headroom is the amount that is left before the bound would be violated, and
 * the holders (`heldBy`) are the admitted operations that reserve the rest.
 */
function explainBound(id: string, deferralReason: BoundWhyTrace, scale: Scale): readonly string[] {
  const { bound, key, limit, initial, headroom, need, heldBy } = deferralReason;
  const format = (units: string): string => formatUnits(units, scale);
  const isLowerBound = heldBy.side === "debits";
  const rule = `${bound} (${key} ${isLowerBound ? "at least" : "at most"} ${format(limit)})`;
  if (BigInt(need) <= 0n)
    return [
      `${id} is deferred by ${rule}: its writes move the limit there, so it is ${formatExcess(deferralReason, scale)}.`,
    ];
  const direction = isLowerBound ? "takes" : "adds";
  const capacity = isLowerBound ? subtract(initial, limit) : subtract(limit, initial);
  const reservedText = `${format(heldBy.total)} of ${format(capacity)} is reserved by ${formatHolders(heldBy)}`;
  const reservedNote = heldBy.upTo === 0 ? "" : ` (${reservedText})`;
  return [
    `${id} is deferred by ${rule}: it ${direction} ${format(need)}, but the headroom is ${format(headroom)}${reservedNote}, so it is ${formatExcess(deferralReason, scale)}.`,
    ...explainSmallestBlockingSet(deferralReason),
    ...explainRemovalFix(id, deferralReason),
    `It would fit ${formatNeededChange(deferralReason, scale)}${formatSmallerChange(deferralReason, scale)}.`,
  ];
}

function explainSmallestBlockingSet({ smallest, heldBy }: BoundWhyTrace): readonly string[] {
  if (smallest.count === 0) return ["It would not fit even if nothing else were admitted."];
  if (smallest.count === heldBy.upTo) return [];
  return [
    `${formatHolders({ ...smallest, upTo: smallest.count })} alone ${pluralize(smallest.count, "leaves", "leave")} too little.`,
  ];
}

function explainRemovalFix(id: string, { repair }: BoundWhyTrace): readonly string[] {
  if (repair === null || repair.count === 0) return [];
  return [`Without ${formatHolders({ ...repair, upTo: repair.count })}, ${id} would fit.`];
}

function formatNeededChange({ key, admissibleIf }: BoundWhyTrace, scale: Scale): string {
  return admissibleIf.depositAtLeast === undefined
    ? `with ${formatUnits(admissibleIf.withdrawalAtLeast ?? "0", scale)} less on ${key} at the start`
    : `with ${formatUnits(admissibleIf.depositAtLeast, scale)} more on ${key} at the start`;
}

/**
 * Suggests a smaller amount that would fit. The amount is the operation's effect on the key, which need not appear
 * literally in its input.
 */
function formatSmallerChange({ heldBy, admissibleIf }: BoundWhyTrace, scale: Scale): string {
  const maxAmount = admissibleIf.amountAtMost;
  if (BigInt(maxAmount) <= 0n) return "";
  return `, or if it ${heldBy.side === "debits" ? "took" : "added"} at most ${formatUnits(maxAmount, scale)}`;
}

function explainProperty(
  id: string,
  { property, with: others, smallest, repair }: PropertyWhyTrace,
): readonly string[] {
  const violationClause =
    others.length === 0
      ? "it violates the property on its own"
      : `every order with ${joinWithAnd(others)} violates the property`;
  const smallestCount = smallest?.count ?? others.length;
  const aloneMessage = smallestCount === 0 ? "It violates the property even on its own." : "";
  const subsetMessage =
    smallestCount === 0
      ? aloneMessage
      : `There is no safe order even with only ${joinWithAnd(smallest?.ids ?? [])}.`;
  return [
    `${id} is deferred by ${property}: ${violationClause}.`,
    ...(smallestCount < others.length ? [subsetMessage] : []),
    ...(repair == null || repair.count === 0
      ? []
      : [`Without ${joinWithAnd(repair.ids ?? [])}, ${id} would have a safe order.`]),
  ];
}

/** Returns a sentence such as `t4 is admitted only if it takes at most 50 from A.` */
function explainRange(
  {
    id,
    effects,
    admittedIff: range,
  }: Extract<AdmissionOperation, { readonly verdict: "deferred" }>,
  scale: Scale,
): readonly string[] {
  if (range === undefined) return [];
  const change = describeEffects(effects);
  const locationClause = change.key === undefined ? "" : ` ${change.preposition} ${change.key}`;
  const limits = formatRangeLimits(range, scale);
  const limitClause =
    limits === undefined
      ? `only if it ${change.verb} nothing`
      : `only if it ${change.verb} ${joinWithAnd(limits)}`;
  const assumptionClause =
    range.given === "the batch" ? "" : ", given the other admitted operations";
  const condition = limits?.length === 0 ? `however much it ${change.verb}` : limitClause;
  return [`${id} is admitted ${condition}${locationClause}${assumptionClause}.`];
}

/**
 * Returns the limits of a range as phrases such as "at most 50", or undefined if no positive amount would be admitted.
 * A negative amount would move money in the opposite direction, so it is never suggested.
 */
export function formatRangeLimits(
  { amountAtLeast, amountAtMost }: AdmittedIff,
  scale?: Scale,
): readonly string[] | undefined {
  if (amountAtMost !== null && BigInt(amountAtMost) <= 0n) return undefined;
  return [
    ...(amountAtLeast === null || BigInt(amountAtLeast) <= 0n
      ? []
      : [`at least ${formatUnits(amountAtLeast, scale)}`]),
    ...(amountAtMost === null ? [] : [`at most ${formatUnits(amountAtMost, scale)}`]),
  ];
}

type EffectDescription = {
  readonly verb: "takes" | "adds" | "moves";
  readonly preposition: "from" | "to";
  /** Undefined when an amount moves between keys. */
  readonly key: string | undefined;
};

/**
 * Chooses the verb, preposition and key that describe an operation's effects. The first effect is always on an
 * individual key, because effects on sums of keys are listed last.
 */
export function describeEffects(effects: AdmissionOperation["effects"]): EffectDescription {
  const [first] = effects;
  const isDebit = first?.delta.startsWith("-") === true;
  if (effects.some(({ delta }) => delta.startsWith("-") !== isDebit)) {
    return { verb: "moves", preposition: "from", key: undefined };
  }
  return isDebit
    ? { verb: "takes", preposition: "from", key: first?.key }
    : { verb: "adds", preposition: "to", key: first?.key };
}

/** Returns a message for each key whose bounds hold in only some orders of the batch's operations. */
export function explainOrderDependence({
  keys,
  scale,
}: Pick<LazyAdmission, "keys" | "scale">): readonly string[] {
  return findOrderDependences(keys).map(({ key, initial, initialAtLeast, initialAtMost }) => {
    const limits = [
      ...(initialAtLeast === null ? [] : [`at least ${formatUnits(initialAtLeast, scale)}`]),
      ...(initialAtMost === null ? [] : [`at most ${formatUnits(initialAtMost, scale)}`]),
    ];
    const startClause = `starts with ${joinWithAnd(limits)}; it starts with ${formatUnits(initial, scale)}`;
    return `The whole batch stays within ${key}'s bounds in every order only if ${key} ${startClause}.`;
  });
}

/** A key whose initial balance is too high or too low for the whole batch to be safe in every order. */
export type OrderDependence = NonNullable<AdmissionKey["independentIff"]> &
  Pick<AdmissionKey, "key" | "initial">;

/**
 * Returns the keys whose bounds hold in only some orders of the batch's operations. Each comes with the range of
 * initial balances that would be safe in every order.
 */
export function findOrderDependences(keys: Iterable<AdmissionKey>): readonly OrderDependence[] {
  const results: OrderDependence[] = [];
  for (const { key, initial, independentIff } of keys) {
    if (independentIff === undefined) continue;
    const { initialAtLeast, initialAtMost } = independentIff;
    const meetsMinimum = initialAtLeast === null || BigInt(initial) >= BigInt(initialAtLeast);
    const meetsMaximum = initialAtMost === null || BigInt(initial) <= BigInt(initialAtMost);
    if (!meetsMinimum || !meetsMaximum)
      results.push({ key, initial, initialAtLeast, initialAtMost });
  }
  return results;
}

function explainInconclusive(
  { reason, about: details }: Extract<AdmissionOperation, { readonly verdict: "inconclusive" }>,
  { replay }: Pick<Admission, "replay">,
): string {
  switch (reason) {
    case "unclassified write":
      return `the handler ${details.operation} can write the state, but the specification has no row for it, so no operation on that state can be decided`;
    case "no implementing write":
      return `the specification has rows for ${details.operation}, but its handler writes nothing`;
    case "unknown key":
      return `there is no key ${joinWithAnd(details.keys ?? [])}`;
    case "search bound exhausted":
      return `${details.size} operations must be searched together, but the search bound is ${details.bound}`;
    case "model drift":
      return replay.drift === null ? reason : "the handlers do not match the specification";
    default:
      return `the ${reason} on ${details.key}, before any operation runs`;
  }
}

function formatSimilarKeys(similarKeys: readonly string[] | undefined): string {
  return similarKeys === undefined ? "" : ` Did you mean ${similarKeys.join(" or ")}?`;
}

/** Summarizes in one sentence the replay, which runs the admitted operations through the real handlers. */
export function formatReplay({ status, orders, steps, subsets, drift }: AdmissionReplay): string {
  if (drift !== null) return formatDrift(drift);
  if (status === "not run") return "Nothing was replayed.";
  const ordersText = `${orders} ${pluralize(orders, "order")} with ${steps} ${pluralize(steps, "step")}`;
  const subsetsClause =
    subsets.groups === 0
      ? ""
      : `, and ${subsets.groups} of ${subsets.of} groups over all subsets with ${subsets.steps} steps`;
  return `Replayed through the handlers: ${ordersText}${subsetsClause}; every balance matched the specification.`;
}

/**
 * Describes model drift: a difference between a handler's actual effect and the effect that the specification
 * declares.
 */
export function formatDrift(drift: ModelDrift): string {
  const { order, step, id, operation, key, expected, got: actual, position } = drift;
  const sourceHint =
    position === null ? "" : ` See ${position.path}:${position.line}:${position.column}.`;
  const refusedClause = `although the specification refuses ${id} (${operation})`;
  const stepClause = `at step ${step} of the ${order} order, ${id} (${operation})`;
  const context = order === "refused" ? refusedClause : stepClause;
  const locationClause = id === null ? "before the first operation" : context;
  return `Model drift ${locationClause}: ${key} ${formatBalanceClause("should be", expected, "should not exist")} and ${formatBalanceClause("is", actual, "is missing")}.${sourceHint}`;
}

function formatBalanceClause(verb: string, value: string | null, missingText: string): string {
  return value === null ? missingText : `${verb} ${value}`;
}

function formatHolders({
  upTo: count,
  ids,
}: {
  upTo: number;
  ids?: readonly string[] | undefined;
}): string {
  return ids === undefined ? `${count} operations` : joinWithAnd(ids);
}

function subtract(left: string, right: string): string {
  return String(BigInt(left) - BigInt(right));
}
