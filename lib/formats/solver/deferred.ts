import {
  type ExactJson,
  isJsonArray,
  readExactJson,
  stringifyExactJson,
} from "../json/exact-json.ts";
import { type Result, success } from "../result.ts";
import { type BatchOperation, type BatchProblem, decodeOperations } from "./batch.ts";

/**
 * An operation that was not admitted and waits for the next batch. A queue file lists such operations in arrival
 * order, in the same form as a batch, with an `age` added to each.
 */
export type DeferredOperation = BatchOperation & {
  /** The number of batches that have deferred the operation. */
  readonly age: number;
};

/**
 * The digests that identify the state which the queue belongs to. `next` is the state after the last write, if that
 * state was saved. `spent` is the state before that write, which must not be used again.
 */
export type QueueState = { readonly next?: string; readonly spent?: string };

/** What a file of schema `yichus.deferred/3` records about earlier batches. */
export type QueueHistory = {
  /** The number of batches that were decided with this queue. */
  readonly batches: number;
  /** The number of decimal places in the amounts. The inputs in the queue are integers, scaled by this many places. */
  readonly scale: number;
  /** The ids of all admitted operations, oldest first. */
  readonly admitted: readonly string[];
};

type DeferredQueue = {
  readonly operations: readonly DeferredOperation[];
  readonly state?: QueueState | undefined;
  readonly history?: QueueHistory | undefined;
};

export type DecodedDeferred = Result<DeferredQueue, BatchProblem>;

/** The fields of each schema version. Version 2 requires `state`; in version 3 it is optional. */
const fieldsBySchema: ReadonlyMap<ExactJson | undefined, readonly string[]> = new Map([
  ["yichus.deferred/1", ["schema", "operations"]],
  ["yichus.deferred/2", ["schema", "state", "operations"]],
  ["yichus.deferred/3", ["schema", "state", "batches", "scale", "operations", "admitted"]],
]);

const countMax = 1_000_000_000n;

/** Returns the queue's text: in schema version 3 if it has a history, and otherwise in version 1. */
export function encodeDeferred(
  operations: readonly DeferredOperation[],
  history?: QueueHistory & { readonly state?: QueueState | undefined },
): string {
  const items = operations.map(
    ({ id, operation, input, age }) =>
      new Map<string, ExactJson>([
        ["id", id],
        ["operation", operation],
        ["input", input],
        ["age", BigInt(age)],
      ]),
  );
  const fields: readonly (readonly [string, ExactJson | undefined])[] = [
    ["schema", `yichus.deferred/${history === undefined ? 1 : 3}`],
    ["state", history?.state && new Map(Object.entries(history.state))],
    ["batches", history?.batches],
    ["scale", history?.scale],
    ["operations", items],
    ["admitted", history?.admitted],
  ];
  const file = new Map<string, ExactJson>();
  for (const [name, value] of fields) if (value !== undefined) file.set(name, value);
  return `${stringifyExactJson(file)}\n`;
}

/** Parses a queue file. If anything in it is invalid, the whole file is rejected with the first problem. */
export function decodeDeferred(text: string): DecodedDeferred {
  const parsed = readExactJson(text);
  if (!parsed.ok) {
    const { message, line, column } = parsed.error;
    return {
      ok: false,
      error: { code: "json", pointer: "", position: { line, column }, message },
    };
  }
  const file: ReadonlyMap<string, ExactJson> =
    parsed.value instanceof Map ? parsed.value : new Map();
  const schema = file.get("schema");
  const fields = fieldsBySchema.get(schema);
  if (fields === undefined) {
    return rejectQueue("/schema", "expected an object whose schema is yichus.deferred/1, /2 or /3");
  }
  const unknownField = [...file.keys()].find((key) => !fields.includes(key));
  if (unknownField !== undefined)
    return rejectQueue("", `unknown field ${JSON.stringify(unknownField)}`);
  const decoded = decodeItems(file.get("operations") ?? []);
  if (!decoded.ok || schema === "yichus.deferred/1") return decoded;
  const state = parseQueueState(file.get("state"));
  if (state === undefined && (file.has("state") || schema === "yichus.deferred/2")) {
    return rejectQueue("/state", "expected the digest of a state as `next` or `spent`");
  }
  return schema === "yichus.deferred/2"
    ? success({ ...decoded.value, state })
    : decodeHistory({ ...decoded.value, state }, file);
}

function parseQueueState(json: ExactJson | undefined): QueueState | undefined {
  if (!(json instanceof Map) || json.size === 0) return undefined;
  const isValid = [...json].every(
    ([name, digest]) => (name === "next" || name === "spent") && typeof digest === "string",
  );
  return isValid ? Object.fromEntries(json) : undefined;
}

function decodeHistory(
  queue: DeferredQueue,
  file: ReadonlyMap<string, ExactJson>,
): DecodedDeferred {
  const [batches, scale, ids = null] = ["batches", "scale", "admitted"].map((field) =>
    file.get(field),
  );
  if (!isCount(batches)) return rejectQueue("/batches", "expected the number of decided batches");
  if (!isCount(scale)) return rejectQueue("/scale", "expected a number of decimal places");
  if (!isJsonArray(ids) || !ids.every((id) => typeof id === "string")) {
    return rejectQueue("/admitted", "expected an array of ids");
  }
  return success({
    ...queue,
    history: { batches: Number(batches), scale: Number(scale), admitted: ids },
  });
}

function isCount(json: ExactJson | undefined): json is bigint {
  return typeof json === "bigint" && json >= 0n && json <= countMax;
}

function decodeItems(items: ExactJson): DecodedDeferred {
  const ages: number[] = [];
  const operations: ExactJson[] = [];
  for (const [index, item] of (isJsonArray(items) ? items : []).entries()) {
    const age = item instanceof Map ? item.get("age") : undefined;
    if (!(item instanceof Map) || !isCount(age) || age === 0n) {
      return rejectQueue(
        `/operations/${index}/age`,
        "expected the number of batches that deferred the operation",
      );
    }
    ages.push(Number(age));
    operations.push(new Map([...item].filter(([key]) => key !== "age")));
  }
  const decoded = decodeOperations(isJsonArray(items) ? operations : items, "/operations");
  if (!decoded.ok) return decoded;
  return success({
    operations: decoded.value.map((operation, index) => ({
      ...operation,
      age: ages[index] ?? 1,
    })),
  });
}

function rejectQueue(pointer: string, message: string): DecodedDeferred {
  return { ok: false, error: { code: "wrong type", pointer, position: undefined, message } };
}
