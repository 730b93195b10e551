import { type ExactJson, isJsonArray, readExactJson } from "@receipts/formats/json/exact-json.ts";
import { withoutMark } from "@receipts/formats/text/byte-order-mark.ts";
import { countOf, entryOf, inOrder, isEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import { valueFromJson } from "../../bosatsu/evaluate/value-from-json.ts";
import { valueTypes } from "../../bosatsu/evaluate/value-types.ts";
import { nearNames } from "../../bosatsu/resolve/near-names.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { sourcesFault } from "../../program/fault.ts";
import { dataIn, fieldIn, integerOf } from "../../program/values.ts";
import { amountsIn, inUnits } from "../layout/amounts.ts";
import type { Layout } from "../layout/layout.ts";
import type { Ask, AskFrom, Start } from "../program/ask.ts";
import { askingTouched } from "../program/ask-touched.ts";
import { dictEntries } from "../program/dict-changes.ts";
import type { Program } from "../program/program.ts";
import { entryType } from "./columns.ts";
import { type KnownKeys, refuseStrayKeys, totalWarnings, unmatchedBounds } from "./key-checks.ts";
import { type ReadState, readRecords, readTable } from "./read-table.ts";
import { type StateType, stateText } from "./state-text.ts";

/** Reads the state that a program is to start from, and writes the one after. */
export function givenStates(layout: Layout = {}): {
  /** Throws a `FaultError` that names the file and the place. */
  readonly askFrom: (program: Program, source: Source | undefined) => AskFrom;
  /** Encodes a state in the format that the path's extension implies, or else in that of the input. */
  readonly nextStateText: (state: Value, path: string) => string | undefined;
  /** Likely mistakes in the state that do not prevent a decision. */
  readonly warnings: readonly string[];
} {
  let write: ((state: Value, path: string) => string) | undefined;
  const warnings: string[] = [];
  return {
    askFrom: (program, source) => {
      const stateType = stateTypeOf(program, layout);
      const read = source === undefined ? undefined : readState(source, stateType);
      const form = read?.form ?? { tag: "object" };
      write = (state, path) => stateText(state, { ...stateType, form, path });
      const start = read && startAt(program, read.state, source?.path ?? "");
      const ask = askingTouched(program, start);
      if (start === undefined) return { ask, start };
      warnings.push(...totalWarnings(read?.last, start));
      const askChecked: Ask = (requests, searchBound) => {
        const question = ask(requests, searchBound);
        refuseStrayKeys(question, start);
        const isCreated = (key: string): boolean =>
          program.specification.newKey !== undefined &&
          question.operations.some(({ footprint }) => footprint.includes(key));
        warnings.push(...unmatchedBounds(program.specification, start, isCreated));
        return question;
      };
      return { ask: askChecked, start };
    },
    nextStateText: (state, path) => write?.(state, path),
    warnings,
  };
}

function stateTypeOf(program: Program, layout: Layout): StateType {
  const types = valueTypes(program.packages, program.evaluation);
  const type = program.specification.state;
  const entry = entryType(type, types);
  const amounts = entry === undefined ? new Set<string>() : amountsIn(entry, types, layout);
  if ((layout.scale ?? 0) > 0 && amounts !== "itself" && amounts.size === 0) {
    throw entry === undefined
      ? sourcesFault("--scale needs a state that is a dictionary with string keys.")
      : sourcesFault(
          "--scale applies to no field of the state.",
          "Pass --amount-field with the name of the balance field.",
        );
  }
  return { type, types, entry, amounts, layout };
}

function readState({ path, text }: Source, stateType: StateType): ReadState {
  const { type, types, entry, amounts, layout } = stateType;
  const isJson = /^\s*[[{]/.test(withoutMark(text.slice(0, 1000)));
  if (!isJson) {
    if (entry !== undefined) return readTable({ path, text }, { ...stateType, entry });
    throw sourcesFault(
      `${path}: the file is a table, but this program's state is not a dictionary with string keys.`,
      "Pass the state as JSON, in the format that `yichus eval PACKAGE::name --format json` prints.",
    );
  }
  const read = readExactJson(text);
  if (!read.ok) {
    const { line, column, message } = read.problem;
    throw sourcesFault(`${path}:${line}:${column}: ${message}.`);
  }
  if (isJsonArray(read.value) && entry !== undefined) {
    return readRecords({ path, rows: read.value }, { ...stateType, entry });
  }
  const { scale = 0 } = layout;
  const scaled = ([key, value]: readonly [string, ExactJson]): [string, ExactJson] => [
    key,
    inUnits(value, { amounts, scale }, (pointer, why) =>
      sourcesFault(`${path}: at /${key}${pointer}: ${why}.`),
    ),
  ];
  const json =
    scale > 0 && read.value instanceof Map ? new Map(Array.from(read.value, scaled)) : read.value;
  const decoded = valueFromJson(json, type, types);
  if (decoded.ok) return { state: decoded.value, form: { tag: "object" } };
  const [problem] = decoded.problems;
  throw sourcesFault(`${path}: at ${problem?.pointer || "the top level"}: ${problem?.message}.`);
}

function startAt(program: Program, state: Value, path: string): Start & KnownKeys {
  const { view } = program.specification;
  const { call } = program.evaluation;
  if (view.tag === "balances") {
    const { balances, repeated } = program.balances.all(state);
    if (repeated !== undefined) {
      throw sourcesFault(`${path}: the view lists the key "${repeated}" of this state twice.`);
    }
    return {
      state,
      path,
      keys: () => balances.keys(),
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
    path,
    keys,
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
