export type Claim = {
  /** RFC 6901, into the result. */
  readonly pointer: string;
  readonly found: unknown;
  /** The expected value, or a description of acceptable values. */
  readonly expected: unknown;
};

/** Ends the checks at the first false claim; always caught in this folder. */
export class Refuted extends Error {
  readonly claim: Claim;
  constructor(claim: Claim) {
    super(claim.pointer);
    this.claim = claim;
  }
}

/** Refutes the result unless both are the same JSON. `found` is the value at the pointer. */
export type Check = (pointer: string, found: unknown, expected: unknown) => void;

/** A description of acceptable values. It never equals a found value, so comparing with it refutes. */
export class Words {
  readonly words: string;
  constructor(words: string) {
    this.words = words;
  }
}

/** Returns the value if it is acceptable, and otherwise a description that refutes it. */
export function such<Value>(value: Value, isAcceptable: boolean, words: string): Value | Words {
  return isAcceptable ? value : new Words(words);
}

/** Returns the expectation for a number that must be between `low` and `high`. */
export function within<Of extends number | bigint>(number: Of, low: Of, high: Of): Of | Words {
  if (low === high) return low;
  return such(number, number >= low && number <= high, `${low} to ${high}`);
}

/** Refutes at the first place where the two differ. */
export function compare(pointer: string, found: unknown, expected: unknown): void {
  if (Object.is(found, expected)) return;
  if (expected instanceof Words)
    throw new Refuted({ pointer, found: found ?? null, expected: expected.words });
  if (!isParts(found) || !isParts(expected) || Array.isArray(found) !== Array.isArray(expected)) {
    throw new Refuted({ pointer, found: found ?? null, expected: expected ?? null });
  }
  for (const name of new Set([...Object.keys(expected), ...Object.keys(found)])) {
    compare(`${pointer}/${name}`, found[name], expected[name]);
  }
}

function isParts(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
