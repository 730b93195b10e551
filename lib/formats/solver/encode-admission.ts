import type { Admission, AdmissionKey, AdmissionOperation } from "./admission.ts";

/** Returns the canonical text of a result. */
export function encodeAdmission(admission: LazyAdmission): string {
  return [...streamAdmissionJson(admission)].join("");
}

/** The number of keys or operations per chunk of text. Much longer chunks are slower to build. */
const chunkSize = 64;

/** An admission whose keys and operations are built during iteration, because there may be millions. */
export type LazyAdmission = Omit<Admission, "keys" | "operations"> & {
  readonly keys: Iterable<AdmissionKey>;
  readonly operations: Iterable<AdmissionOperation>;
};

/**
 * Yields the JSON text in chunks, so that a large result is never held in memory as a whole. The result is not
 * validated, so the caller must build its fields in the schema's order; a test checks this. Undefined fields are
 * omitted.
 */
export function* streamAdmissionJson(admission: LazyAdmission): Generator<string> {
  const { keys, operations, database, ...others } = admission;
  const {
    schema,
    state,
    handlers,
    scale,
    sources,
    batch,
    carried,
    searchBound,
    mode,
    ...trailingFields
  } = others;
  const leadingFields = {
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
  const head = JSON.stringify(leadingFields, null, 2).slice(0, -"\n}".length);
  yield `${head},\n  "keys": `;
  yield* streamList(keys);
  yield ',\n  "operations": ';
  yield* streamList(operations);
  yield `,${JSON.stringify(trailingFields, null, 2).slice("{".length)}\n`;
}

/** Yields the text of a list that is a top-level field. */
function* streamList(items: Iterable<object>): Generator<string> {
  let prefix = "[";
  for (const chunk of toChunks(items)) {
    yield prefix;
    // Wrapping the chunk in another array gives its items the indentation that they have in the full document.
    yield JSON.stringify([chunk], null, 2).slice("[\n  [".length, -"\n  ]\n]".length);
    prefix = ",";
  }
  yield prefix === "[" ? "[]" : "\n  ]";
}

function* toChunks(items: Iterable<object>): Generator<readonly object[]> {
  const chunk: object[] = [];
  for (const item of items) if (chunk.push(item) === chunkSize) yield chunk.splice(0);
  if (chunk.length > 0) yield chunk;
}
