import { type ExactJson, isJsonArray, readExactItems } from "../json/exact-json.ts";
import { escapePointerToken } from "../json/json-pointer.ts";
import type { Result } from "../result.ts";
import { quoteInput } from "../text/quote-input.ts";

/** One operation of a batch. Its input is parsed without losing numeric precision. */
export type BatchOperation = {
  /** An id that is unique within the batch. */
  readonly id: string;
  /** The name of a handler. */
  readonly operation: string;
  /** The input, which must match the handler's input type. Integers are decimal strings or JSON numbers. */
  readonly input: ExactJson;
};

/** An operation counts as starving once this many consecutive batches have deferred it. */
export const starvingAge = 3;

export type BatchProblem = {
  /** `json` means a syntax error. */
  readonly code: "json" | "wrong type" | "missing field" | "unknown field" | "duplicate id";
  /** An RFC 6901 pointer into the batch. */
  readonly pointer: string;
  /** The one-based position of a syntax error. It is set only when `code` is `json`. */
  readonly position: { readonly line: number; readonly column: number } | undefined;
  readonly message: string;
};

export type DecodedBatch = Result<readonly BatchOperation[], BatchProblem>;

/**
 * Parses a batch and passes each operation to `onOperation` without retaining it. Returns the first problem, if any,
 * in which case the caller must discard the operations that it has received. A syntax error takes precedence over
 * other problems.
 */
export function readBatch(
  text: string,
  onOperation: (operation: BatchOperation, index: number) => void,
): BatchProblem | undefined {
  const decode = createOperationDecoder("");
  let problem: BatchProblem | undefined;
  const parsed = readExactItems(text, (item, index) => {
    if (problem !== undefined) return;
    const decoded = decode(item, index);
    if ("id" in decoded) onOperation(decoded, index);
    else problem = decoded;
  });
  if (!parsed.ok) {
    const { message, line, column } = parsed.error;
    return { code: "json", pointer: "", position: { line, column }, message };
  }
  return (
    problem ?? (isJsonArray(parsed.value) ? undefined : createNotArrayProblem(parsed.value, ""))
  );
}

/** Decodes the operations at `pointer` in a document. */
export function decodeOperations(json: ExactJson, pointer: string): DecodedBatch {
  if (!isJsonArray(json)) return { ok: false, error: createNotArrayProblem(json, pointer) };
  const decode = createOperationDecoder(pointer);
  const operations: BatchOperation[] = [];
  for (const [index, item] of json.entries()) {
    const decoded = decode(item, index);
    if (!("id" in decoded)) return { ok: false, error: decoded };
    operations.push(decoded);
  }
  return { ok: true, value: operations };
}

function createNotArrayProblem(json: ExactJson, pointer: string): BatchProblem {
  return createProblem(
    "wrong type",
    pointer,
    `expected an array of operations, found ${describeJsonType(json)}`,
  );
}

/** Returns a decoder for the items of one list, which also rejects repeated ids. */
function createOperationDecoder(
  pointer: string,
): (item: ExactJson, index: number) => BatchOperation | BatchProblem {
  const firstIndexById = new Map<string, number>();
  return (item, index) => {
    const decoded = decodeOperation(item, `${pointer}/${index}`);
    if (!("id" in decoded)) return decoded;
    const firstIndex = firstIndexById.get(decoded.id);
    if (firstIndex === undefined) {
      firstIndexById.set(decoded.id, index);
      return decoded;
    }
    const message = `the id ${quoteInput(decoded.id)} is already used by operation ${firstIndex}`;
    return createProblem("duplicate id", `${pointer}/${index}/id`, message);
  };
}

const fields = ["id", "operation", "input"] as const;

function decodeOperation(item: ExactJson, pointer: string): BatchOperation | BatchProblem {
  if (!(item instanceof Map)) {
    const message = `expected an object with id, operation and input, found ${describeJsonType(item)}`;
    return createProblem("wrong type", pointer, message);
  }
  for (const key of item.keys()) {
    if (key === "id" || key === "operation" || key === "input") continue;
    const message = `unknown field ${quoteInput(key)}; an operation has id, operation and input`;
    return createProblem("unknown field", `${pointer}/${escapePointerToken(key)}`, message);
  }
  const id = item.get("id");
  const operation = item.get("operation");
  const input = item.get("input");
  if (id === undefined || operation === undefined || input === undefined) {
    const missing = fields.find((field) => !item.has(field));
    return createProblem(
      "missing field",
      `${pointer}/${missing}`,
      `the operation has no ${missing}`,
    );
  }
  if (!isNonEmptyString(id)) return createInvalidNameProblem(`${pointer}/id`, id);
  if (!isNonEmptyString(operation))
    return createInvalidNameProblem(`${pointer}/operation`, operation);
  return { id, operation, input };
}

function isNonEmptyString(value: ExactJson): value is string {
  return typeof value === "string" && value !== "";
}

function createInvalidNameProblem(pointer: string, value: ExactJson): BatchProblem {
  const actual = value === "" ? "an empty string" : describeJsonType(value);
  return createProblem("wrong type", pointer, `expected a non-empty string, found ${actual}`);
}

/** Names the kind of a JSON value for a message. */
function describeJsonType(value: ExactJson): string {
  if (value === null) return "null";
  if (isJsonArray(value)) return "an array";
  if (value instanceof Map) return "an object";
  if (typeof value === "string") return "a string";
  if (typeof value === "boolean") return String(value);
  return "a number";
}

function createProblem(code: BatchProblem["code"], pointer: string, message: string): BatchProblem {
  return { code, pointer, position: undefined, message };
}
