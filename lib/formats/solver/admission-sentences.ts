import { scaledText } from "../tables/scaled-number.ts";
import type {
  Admission,
  AdmissionKey,
  AdmissionOperation,
  AdmissionReplay,
  AdmittedIff,
  BoundWhy,
  Drift,
  PropertyWhy,
} from "./admission.ts";
import type { AdmissionInParts } from "./admission-text.ts";
import { withoutRepeatedRange } from "./repeated-range.ts";

/**
 * Puts an admission into sentences for terminals and pages. Names from the user are not escaped; a caller
 * that shows them as markup must do that.
 */

/** The decimal places that a result's whole units are shown with. */
type Scale = Admission["scale"];

/** Formats whole units as the user writes amounts. */
export function amountText(units: string, scale: Scale): string {
  return scale === undefined ? units : scaledText(BigInt(units), { scale });
}

/** Returns a line such as `5 admitted, 3 deferred, 0 inconclusive`. */
export function countsOf(operations: Iterable<Pick<AdmissionOperation, "verdict">>): string {
  const counts = { admitted: 0, deferred: 0, inconclusive: 0, refused: 0 };
  for (const { verdict } of operations) counts[verdict] += 1;
  const refused = counts.refused === 0 ? "" : `, ${counts.refused} refused`;
  return `${counts.admitted} admitted, ${counts.deferred} deferred, ${counts.inconclusive} inconclusive${refused}`;
}

/** Returns sentences that explain why the operation was not admitted; none if it was. */
export function sentencesOf(
  operation: AdmissionOperation,
  admission: Pick<Admission, "replay" | "scale">,
): readonly string[] {
  const { scale } = admission;
  switch (operation.verdict) {
    case "admitted":
      return [];
    case "deferred":
      return [
        ...operation.why.flatMap((why) =>
          "bound" in why
            ? boundSentences(operation.id, why, scale)
            : propertySentences(operation.id, why),
        ),
        ...(withoutRepeatedRange(operation) === operation ? rangeSentence(operation, scale) : []),
        ...(operation.fitsAfterWrite === true
          ? [`${operation.id} would fit on its own after this write.`]
          : []),
      ];
    case "refused":
      return [
        `${operation.id} is refused regardless of balances: it fails the requirement "${operation.rule}".`,
      ];
    case "inconclusive":
      return [`${operation.id} is inconclusive: ${becauseOf(operation, admission)}.`];
  }
}

function boundSentences(id: string, why: BoundWhy, scale: Scale): readonly string[] {
  const { bound, key, limit, initial, headroom, need, shortfall, heldBy } = why;
  const amount = (units: string): string => amountText(units, scale);
  const isFloor = heldBy.side === "debits";
  const rule = `${bound} (${key} ${isFloor ? "at least" : "at most"} ${amount(limit)})`;
  const direction = isFloor ? "takes" : "adds";
  const whole = isFloor ? subtract(initial, limit) : subtract(limit, initial);
  const reserved = `${amount(heldBy.total)} of ${amount(whole)} is reserved by ${holderNames(heldBy)}`;
  const held = heldBy.upTo === 0 ? "" : ` (${reserved})`;
  return [
    `${id} is deferred by ${rule}: it ${direction} ${amount(need)}, but the headroom is ${amount(headroom)}${held}, so it is ${amount(shortfall)} short.`,
    ...smallestSentence(why),
    ...repairSentence(id, why),
    `It would fit ${changeNeeded(why, scale)}${smallerChange(why, scale)}.`,
  ];
}

function smallestSentence({ smallest, heldBy }: BoundWhy): readonly string[] {
  if (smallest.count === 0) return ["It would not fit even if nothing else were admitted."];
  if (smallest.count === heldBy.upTo) return [];
  return [
    `${holderNames({ ...smallest, upTo: smallest.count })} alone ${smallest.count === 1 ? "leaves" : "leave"} too little.`,
  ];
}

function repairSentence(id: string, { repair }: BoundWhy): readonly string[] {
  if (repair === null || repair.count === 0) return [];
  return [`Without ${holderNames({ ...repair, upTo: repair.count })}, ${id} would fit.`];
}

function changeNeeded({ key, admissibleIf }: BoundWhy, scale: Scale): string {
  return admissibleIf.depositAtLeast === undefined
    ? `with ${amountText(admissibleIf.withdrawalAtLeast ?? "0", scale)} less on ${key} at the start`
    : `with ${amountText(admissibleIf.depositAtLeast, scale)} more on ${key} at the start`;
}

/** Suggests a smaller change of the key. That change need not be a number in the input. */
function smallerChange({ heldBy, admissibleIf }: BoundWhy, scale: Scale): string {
  const most = admissibleIf.amountAtMost;
  if (BigInt(most) <= 0n) return "";
  return `, or if it ${heldBy.side === "debits" ? "took" : "added"} at most ${amountText(most, scale)}`;
}

function propertySentences(
  id: string,
  { property, with: others, smallest, repair }: PropertyWhy,
): readonly string[] {
  const broken =
    others.length === 0
      ? "it violates the property on its own"
      : `every order with ${listed(others)} violates the property`;
  const few = smallest?.count ?? others.length;
  const already = few === 0 ? "It violates the property even on its own." : "";
  const fewer =
    few === 0 ? already : `There is no safe order even with only ${listed(smallest?.ids ?? [])}.`;
  return [
    `${id} is deferred by ${property}: ${broken}.`,
    ...(few < others.length ? [fewer] : []),
    ...(repair == null || repair.count === 0
      ? []
      : [`Without ${listed(repair.ids ?? [])}, ${id} would have a safe order.`]),
  ];
}

/** Returns a sentence such as `t4 is admitted only if it takes at most 50 from A.` */
function rangeSentence(
  {
    id,
    effects,
    admittedIff: range,
  }: Extract<AdmissionOperation, { readonly verdict: "deferred" }>,
  scale: Scale,
): readonly string[] {
  if (range === undefined) return [];
  const change = changeOf(effects);
  const where = change.key === undefined ? "" : ` ${change.preposition} ${change.key}`;
  const ends = endsOf(range, scale);
  const said =
    ends === undefined
      ? `only if it ${change.verb} nothing`
      : `only if it ${change.verb} ${listed(ends)}`;
  const rest = range.given === "the batch" ? "" : ", given the other admitted operations";
  const whole = ends?.length === 0 ? `however much it ${change.verb}` : said;
  return [`${id} is admitted ${whole}${where}${rest}.`];
}

/**
 * Returns the range's limits as phrases, or undefined if no positive amount fits. Negative amounts move
 * the other way and are never suggested.
 */
export function endsOf(
  { amountAtLeast, amountAtMost }: AdmittedIff,
  scale?: Scale,
): readonly string[] | undefined {
  if (amountAtMost !== null && BigInt(amountAtMost) <= 0n) return undefined;
  return [
    ...(amountAtLeast === null || BigInt(amountAtLeast) <= 0n
      ? []
      : [`at least ${amountText(amountAtLeast, scale)}`]),
    ...(amountAtMost === null ? [] : [`at most ${amountText(amountAtMost, scale)}`]),
  ];
}

type Change = {
  readonly verb: "takes" | "adds" | "moves";
  readonly preposition: "from" | "to";
  /** Undefined when an amount moves between keys. */
  readonly key: string | undefined;
};

/** Describes an operation by its effects. The first effect is on a real key, since sums come last. */
export function changeOf(effects: AdmissionOperation["effects"]): Change {
  const [first] = effects;
  const isTaken = first?.delta.startsWith("-") === true;
  if (effects.some(({ delta }) => delta.startsWith("-") !== isTaken)) {
    return { verb: "moves", preposition: "from", key: undefined };
  }
  return isTaken
    ? { verb: "takes", preposition: "from", key: first?.key }
    : { verb: "adds", preposition: "to", key: first?.key };
}

/** Returns a sentence for each key that makes the batch depend on its order. */
export function independenceSentences({
  keys,
  scale,
}: Pick<AdmissionInParts, "keys" | "scale">): readonly string[] {
  return dependences(keys).map(({ key, initial, initialAtLeast, initialAtMost }) => {
    const ends = [
      ...(initialAtLeast === null ? [] : [`at least ${amountText(initialAtLeast, scale)}`]),
      ...(initialAtMost === null ? [] : [`at most ${amountText(initialAtMost, scale)}`]),
    ];
    const start = `starts with ${listed(ends)}; it starts with ${amountText(initial, scale)}`;
    return `The whole batch stays within ${key}'s bounds in every order only if ${key} ${start}.`;
  });
}

/** A key that starts with too much or too little for the whole batch to be safe in every order. */
export type Dependence = NonNullable<AdmissionKey["independentIff"]> &
  Pick<AdmissionKey, "key" | "initial">;

/** Returns the keys that make the batch depend on its order, with the initial balances that would not. */
export function dependences(keys: Iterable<AdmissionKey>): readonly Dependence[] {
  const found: Dependence[] = [];
  for (const { key, initial, independentIff } of keys) {
    if (independentIff === undefined) continue;
    const { initialAtLeast, initialAtMost } = independentIff;
    const low = initialAtLeast === null || BigInt(initial) >= BigInt(initialAtLeast);
    const high = initialAtMost === null || BigInt(initial) <= BigInt(initialAtMost);
    if (!low || !high) found.push({ key, initial, initialAtLeast, initialAtMost });
  }
  return found;
}

function becauseOf(
  { reason, about }: Extract<AdmissionOperation, { readonly verdict: "inconclusive" }>,
  { replay }: Pick<Admission, "replay">,
): string {
  switch (reason) {
    case "unclassified write":
      return `the handler ${about.operation} can write the state, but the specification has no row for it, so no operation on that state can be decided`;
    case "no implementing write":
      return `the specification has rows for ${about.operation}, but its handler writes nothing`;
    case "unknown key":
      return `there is no key ${listed(about.keys ?? [])}${nearOf(about.near)}`;
    case "search bound exhausted":
      return `${about.size} operations must be searched together, but the search bound is ${about.bound}`;
    case "model drift":
      return replay.drift === null ? reason : "the handlers do not match the specification";
    default:
      return `the ${reason} on ${about.key}, before any operation runs`;
  }
}

function nearOf(near: readonly string[] | undefined): string {
  return near === undefined ? "" : `; the state has ${listed(near)}`;
}

/** Returns what the replay found, in one sentence. */
export function replaySentence({ status, orders, steps, subsets, drift }: AdmissionReplay): string {
  if (drift !== null) return driftSentence(drift);
  if (status === "not run") return "Nothing was replayed.";
  const whole = `${orders} orders with ${steps} steps`;
  const parts =
    subsets.groups === 0
      ? ""
      : `, and ${subsets.groups} of ${subsets.of} groups over all subsets with ${subsets.steps} steps`;
  return `Replayed through the handlers: ${whole}${parts}; every balance matched the specification.`;
}

export function driftSentence(drift: Drift): string {
  const { order, step, id, operation, key, expected, got, position } = drift;
  const at = position === null ? "" : ` See ${position.path}:${position.line}:${position.column}.`;
  const refused = `although the specification refuses ${id} (${operation})`;
  const ran = `at step ${step} of the ${order} order, ${id} (${operation})`;
  const during = order === "refused" ? refused : ran;
  const where = id === null ? "before the first operation" : during;
  return `Model drift ${where}: ${key} ${balance("should be", expected, "should not exist")} and ${balance("is", got, "is missing")}.${at}`;
}

function balance(verb: string, value: string | null, none: string): string {
  return value === null ? none : `${verb} ${value}`;
}

function holderNames({ upTo, ids }: { upTo: number; ids?: readonly string[] | undefined }): string {
  return ids === undefined ? `${upTo} operations` : listed(ids);
}

function listed(names: readonly string[]): string {
  if (names.length < 2) return names.join();
  return `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
}

function subtract(left: string, right: string): string {
  return String(BigInt(left) - BigInt(right));
}
