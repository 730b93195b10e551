import type { Admission, AdmissionKey, AdmissionOperation } from "./admission.ts";

/** The admission's one text. */
export function encodeAdmission(admission: AdmissionInParts): string {
  return [...admissionText(admission)].join("");
}

/** How many keys or operations make one piece of text: longer texts cost more than the pieces. */
const pieceLength = 64;

/**
 * An admission whose keys and operations are made when it is their turn, since together they may be
 * many.
 */
export type AdmissionInParts = Omit<Admission, "keys" | "operations"> & {
  readonly keys: Iterable<AdmissionKey>;
  readonly operations: Iterable<AdmissionOperation>;
};

/**
 * The same text in pieces, so that nobody has to hold a large one. The type stands for the schema's
 * check, and whoever makes an admission puts its fields in the schema's order; a test holds it to that.
 */
export function* admissionText(admission: AdmissionInParts): Generator<string> {
  const { keys, operations, ...others } = admission;
  const { schema, state, handlers, sources, batch, carried, searchBound, mode, ...after } = others;
  const before = { schema, state, handlers, sources, batch, carried, searchBound, mode };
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
