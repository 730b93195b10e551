export type RefutedClaim = {
  /** A JSON pointer (RFC 6901) into the result. */
  readonly pointer: string;
  readonly found: unknown;
  /** The expected value, or a description of acceptable values. */
  readonly expected: unknown;
};

/** Stops the checks at the first false claim. It is always caught within this directory. */
export class RefutationError extends Error {
  readonly claim: RefutedClaim;
  constructor(claim: RefutedClaim) {
    super(claim.pointer);
    this.claim = claim;
  }
}

/** Refutes the result unless `found`, the value at the pointer, is the same JSON as `expected`. */
export type ClaimCheck = (pointer: string, found: unknown, expected: unknown) => void;

/**
 * A description of acceptable values. It never equals an actual value, so a check against it always refutes the
 * result.
 */
export class Expectation {
  readonly words: string;
  constructor(description: string) {
    this.words = description;
  }
}

/**
 * Returns the expected value for a check: the value itself if it is acceptable, and otherwise an `Expectation`, which
 * makes the check fail.
 */
export function valueIf<Value>(
  value: Value,
  isAcceptable: boolean,
  description: string,
): Value | Expectation {
  return isAcceptable ? value : new Expectation(description);
}

/** Returns the expected value for a check that `number` is between `low` and `high`. */
export function valueInRange<Numeric extends number | bigint>(
  number: Numeric,
  low: Numeric,
  high: Numeric,
): Numeric | Expectation {
  if (low === high) return low;
  return valueIf(number, number >= low && number <= high, `${low} to ${high}`);
}

/** Throws a `RefutationError` at the first location where the two values differ. */
export function assertSameJson(pointer: string, found: unknown, expected: unknown): void {
  if (Object.is(found, expected)) return;
  if (expected instanceof Expectation)
    throw new RefutationError({ pointer, found: found ?? null, expected: expected.words });
  if (
    !isContainer(found) ||
    !isContainer(expected) ||
    Array.isArray(found) !== Array.isArray(expected)
  ) {
    throw new RefutationError({ pointer, found: found ?? null, expected: expected ?? null });
  }
  for (const name of new Set([...Object.keys(expected), ...Object.keys(found)])) {
    assertSameJson(`${pointer}/${name}`, found[name], expected[name]);
  }
}

function isContainer(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
