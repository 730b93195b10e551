import type { Admission, AdmissionKey, AdmissionOperation } from "./admission.ts";

/** Returns the canonical text of a result. */
export function encodeAdmission(admission: AdmissionInParts): string {
  return [...admissionText(admission)].join("");
}

/** Keys or operations per piece of text. Much longer pieces are slower to build. */
const pieceLength = 64;

/** An admission whose keys and operations are built during iteration, because there may be millions. */
export type AdmissionInParts = Omit<Admission, "keys" | "operations"> & {
  readonly keys: Iterable<AdmissionKey>;
  readonly operations: Iterable<AdmissionOperation>;
};

/**
 * Yields the text in pieces, so that a large result is never in memory at once. It does not validate: the
 * caller must build fields in the schema's order, which a test checks. Undefined fields are left out.
 */
export function* admissionText(admission: AdmissionInParts): Generator<string> {
  const { keys, operations, database, ...others } = admission;
  const { schema, state, handlers, scale, sources, batch, carried, searchBound, mode, ...after } =
    others;
  const before = {
    schema,
    state,
    handlers,
    scale,
    database,
    sources,
    batch,
    carried,
    searchBound,
    mode,
  };
  const head = JSON.stringify(before, null, 2).slice(0, -"\n}".length);
  yield `${head},\n  "keys": `;
  yield* listText(keys);
  yield ',\n  "operations": ';
  yield* listText(operations);
  yield `,${JSON.stringify(after, null, 2).slice("{".length)}\n`;
}

/** Yields the text of a list that is a top-level field. */
function* listText(items: Iterable<object>): Generator<string> {
  let opening = "[";
  for (const piece of piecesOf(items)) {
    yield opening;
    // The outer list gives the items the indentation that they have in the document.
    yield JSON.stringify([piece], null, 2).slice("[\n  [".length, -"\n  ]\n]".length);
    opening = ",";
  }
  yield opening === "[" ? "[]" : "\n  ]";
}

function* piecesOf(items: Iterable<object>): Generator<readonly object[]> {
  const piece: object[] = [];
  for (const item of items) if (piece.push(item) === pieceLength) yield piece.splice(0);
  if (piece.length > 0) yield piece;
}
