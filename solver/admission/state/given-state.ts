import { isJsonArray, readExactJson } from "@receipts/formats/json/exact-json.ts";
import { withoutMark } from "@receipts/formats/text/byte-order-mark.ts";
import { countOf, entryOf, inOrder, isEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import { valueFromJson } from "../../bosatsu/evaluate/value-from-json.ts";
import { type ValueTypes, valueTypes } from "../../bosatsu/evaluate/value-types.ts";
import { nearNames } from "../../bosatsu/resolve/near-names.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { sourcesFault } from "../../program/fault.ts";
import { dataIn, fieldIn, integerOf } from "../../program/values.ts";
import type { AskFrom, Start } from "../program/ask.ts";
import { askingTouched } from "../program/ask-touched.ts";
import { dictEntries } from "../program/dict-changes.ts";
import type { Program } from "../program/program.ts";
import { entryType } from "./columns.ts";
import { readRecords, readTable } from "./read-table.ts";
import { type StateForm, stateText } from "./state-text.ts";

/** Reads the state that a program is to start from, and writes the one after. */
export function givenStates(): {
  /** Throws a `FaultError` that names the file and the place. */
  readonly askFrom: (program: Program, source: Source | undefined) => AskFrom;
  /** Encodes a state in the format that the path's extension implies, or else in that of the input. */
  readonly nextStateText: (state: Value, path: string) => string | undefined;
} {
  let write: ((state: Value, path: string) => string) | undefined;
  return {
    askFrom: (program, source) => {
      const types = valueTypes(program.packages, program.evaluation);
      const type = program.specification.state;
      const read = source === undefined ? undefined : readState(source, type, types);
      const form = read?.form ?? { tag: "object" };
      write = (state, path) => stateText(state, { type, types, form, path });
      const start = read && startAt(program, read.state, source?.path ?? "");
      return { ask: askingTouched(program, start), start };
    },
    nextStateText: (state, path) => write?.(state, path),
  };
}

type Read = { readonly state: Value; readonly form: StateForm };

function readState({ path, text }: Source, type: Type, types: ValueTypes): Read {
  const entry = entryType(type, types);
  const isJson = /^\s*[[{]/.test(withoutMark(text.slice(0, 1000)));
  if (!isJson) {
    if (entry === undefined) {
      throw sourcesFault(
        `${path}: the file is a table, but this program's state is not a dictionary with string keys.`,
        "Pass the state as JSON, in the format that `yichus eval PACKAGE::name --format json` prints.",
      );
    }
    const { state, columns, separator } = readTable({ path, text }, entry, types);
    return { state, form: { tag: "table", columns, separator } };
  }
  const read = readExactJson(text);
  if (!read.ok) {
    const { line, column, message } = read.problem;
    throw sourcesFault(`${path}:${line}:${column}: ${message}.`);
  }
  if (isJsonArray(read.value) && entry !== undefined) {
    const { state, columns } = readRecords({ path, rows: read.value }, entry, types);
    return { state, form: { tag: "records", columns } };
  }
  const decoded = valueFromJson(read.value, type, types);
  if (decoded.ok) return { state: decoded.value, form: { tag: "object" } };
  const [problem] = decoded.problems;
  throw sourcesFault(`${path}: at ${problem?.pointer || "the top level"}: ${problem?.message}.`);
}

function startAt(program: Program, state: Value, path: string): Start {
  const { view } = program.specification;
  const { call } = program.evaluation;
  if (view.tag === "balances") {
    const { balances, repeated } = program.balances.all(state);
    if (repeated !== undefined) {
      throw sourcesFault(`${path}: the view lists the key "${repeated}" of this state twice.`);
    }
    return {
      state,
      size: balances.size,
      balanceOf: (key) => balances.get(key),
      near: remembering((key) => nearNames(key, balances.keys())),
    };
  }
  const dict = call(view.entries, state);
  const held = fieldIn(dataIn(dict), 2);
  const entries = isEntries(held) ? undefined : dictEntries(dict);
  const entryAt = (key: string): Value | undefined =>
    isEntries(held) ? entryOf(held, key) : entries?.get(key);
  const keys = (): readonly string[] =>
    isEntries(held) ? inOrder(held).map(([key]) => String(key)) : [...(entries?.keys() ?? [])];
  return {
    state,
    size: isEntries(held) ? countOf(held) : (entries?.size ?? 0),
    balanceOf: (key) => {
      const entry = entryAt(key);
      return entry === undefined ? undefined : integerOf(call(view.balance, entry));
    },
    near: remembering((key) => nearNames(key, keys())),
  };
}

/** The most unknown keys that get suggestions, since each needs a scan of all keys. */
const suggestedMax = 20;

function remembering(near: (key: string) => readonly string[]): Start["near"] {
  const known = new Map<string, readonly string[]>();
  return (key) => {
    const found = known.get(key) ?? (known.size < suggestedMax ? near(key) : []);
    known.set(key, found);
    return found;
  };
}
