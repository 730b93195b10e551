import { type ExactJson, exactJsonText, isJsonArray, readExactJson } from "../json/exact-json.ts";
import { type BatchOperation, type BatchProblem, decodeOperations } from "./batch.ts";

/**
 * Operations that were left out of a write and wait for the next batch, in the order they arrived. A
 * file of schema `yichus.deferred/1`: the operations as in a batch, each with its `age`.
 */
export type Deferred = BatchOperation & {
  /** The number of batches that have left it out. */
  readonly age: number;
};

/**
 * The state that the queue belongs to. `next` is the digest of the state after the last write, if that was
 * saved. Otherwise `spent` is the digest of the state before it, which must not be used again.
 */
export type QueueState = { readonly next: string } | { readonly spent: string };

export type DecodedDeferred =
  | {
      readonly ok: true;
      readonly operations: readonly Deferred[];
      /** Present in files of schema `yichus.deferred/2`. */
      readonly state?: QueueState | undefined;
    }
  | { readonly ok: false; readonly problem: BatchProblem };

const schema = "yichus.deferred/1";
const schemaWithState = "yichus.deferred/2";

/** Returns the queue's text, in schema version 2 if it belongs to a state. */
export function encodeDeferred(operations: readonly Deferred[], state?: QueueState): string {
  const items = operations.map(
    ({ id, operation, input, age }) =>
      new Map<string, ExactJson>([
        ["id", id],
        ["operation", operation],
        ["input", input],
        ["age", BigInt(age)],
      ]),
  );
  const file = new Map<string, ExactJson>([
    ["schema", state === undefined ? schema : schemaWithState],
    ...(state === undefined ? [] : [["state", new Map(Object.entries(state))] as const]),
    ["operations", items],
  ]);
  return `${exactJsonText(file)}\n`;
}

/** Reads the file's text; the first problem refuses the whole. */
export function decodeDeferred(text: string): DecodedDeferred {
  const read = readExactJson(text);
  if (!read.ok) {
    const { message, line, column } = read.problem;
    return {
      ok: false,
      problem: { code: "json", pointer: "", position: { line, column }, message },
    };
  }
  const file = read.value;
  const found = file instanceof Map ? file.get("schema") : undefined;
  if (!(file instanceof Map) || (found !== schema && found !== schemaWithState)) {
    return refuse("/schema", `expected an object whose schema is ${schema}`);
  }
  const fields = found === schema ? ["schema", "operations"] : ["schema", "state", "operations"];
  const extra = [...file.keys()].find((key) => !fields.includes(key));
  if (extra !== undefined) return refuse("", `unknown field ${JSON.stringify(extra)}`);
  const decoded = decodeItems(file.get("operations") ?? []);
  if (!decoded.ok || found === schema) return decoded;
  const state = queueStateIn(file.get("state"));
  return state === undefined
    ? refuse("/state", "expected the digest of a state as `next` or `spent`")
    : { ...decoded, state };
}

function queueStateIn(json: ExactJson | undefined): QueueState | undefined {
  if (!(json instanceof Map) || json.size !== 1) return undefined;
  const [next, spent] = [json.get("next"), json.get("spent")];
  if (typeof next === "string") return { next };
  return typeof spent === "string" ? { spent } : undefined;
}

function decodeItems(items: ExactJson): DecodedDeferred {
  const ages: number[] = [];
  const operations: ExactJson[] = [];
  for (const [at, item] of (isJsonArray(items) ? items : []).entries()) {
    const age = item instanceof Map ? item.get("age") : undefined;
    if (!(item instanceof Map) || typeof age !== "bigint" || age < 1n || age > 1_000_000_000n) {
      return refuse(
        `/operations/${at}/age`,
        "expected the number of batches that deferred the operation",
      );
    }
    ages.push(Number(age));
    operations.push(new Map([...item].filter(([key]) => key !== "age")));
  }
  const decoded = decodeOperations(isJsonArray(items) ? operations : items, "/operations");
  if (!decoded.ok) return decoded;
  return {
    ok: true,
    operations: decoded.operations.map((operation, at) => ({ ...operation, age: ages[at] ?? 1 })),
  };
}

function refuse(pointer: string, message: string): DecodedDeferred {
  return { ok: false, problem: { code: "wrong type", pointer, position: undefined, message } };
}
