import { inMessage } from "@receipts/formats/text/message-text.ts";
import type { Compiled } from "../admission/judge.ts";
import { type Request, textOf } from "../admission/program/ask.ts";
import { loadProgram, type Program } from "../admission/program/program.ts";
import { type RequestReader, requestReader } from "../admission/program/requests.ts";
import { shapeOf, type ValueTypes, valueTypes } from "../bosatsu/evaluate/value-types.ts";
import { sourceFault } from "../program/fault.ts";
import { AdmissionError } from "./error.ts";

/** A program with everything that is the same for all of its batches. */
export type Model = {
  readonly program: Program;
  readonly texts: Compiled["texts"];
  readonly types: ValueTypes;
  readonly reader: RequestReader;
  /** True for JSON rules, whose generated handlers cannot drift. */
  readonly isDeclared: boolean;
};

/** An operation, ready for any number of attempts. */
export type Entry = {
  readonly request: Request;
  /** The keys that its declaration names. */
  readonly footprint: readonly string[];
  /** Caches `storedInput`. */
  input: string | undefined;
};

/** The longest id, in UTF-8 bytes. An index entry must fit in a third of a page. */
const idBytesMax = 1000;

/** Loads a compiled program. Throws a `FaultError` if its state cannot be a table's column. */
export function modelOf(compiled: Compiled, isDeclared: boolean): Model {
  const program = loadProgram(compiled.packages, compiled.own);
  const types = valueTypes(program.packages, program.evaluation);
  const state = shapeOf(program.specification.state, types);
  const isTable =
    state.tag === "Dict" &&
    shapeOf(state.key, types).tag === "String" &&
    shapeOf(state.value, types).tag === "Int";
  if (!isTable) {
    throw sourceFault(
      program.specification.place,
      "A database table needs a specification whose state is a Dict[String, Int].",
      "Keep one balance per key, or pass the state as a file with --state.",
    );
  }
  return { program, texts: compiled.texts, types, reader: requestReader(program), isDeclared };
}

/** Throws an `AdmissionError` if the id cannot be stored unchanged. */
export function entryOf({ program }: Model, request: Request): Entry {
  const { id, handler, input } = request;
  if (id.includes("\0") || !id.isWellFormed() || Buffer.byteLength(id) > idBytesMax) {
    throw new AdmissionError(
      "operation",
      `The id ${inMessage(id)} cannot be stored; use valid Unicode without NUL, of at most ${idBytesMax} bytes.`,
    );
  }
  const rows = program.specification.operations.get(handler)?.rows ?? [];
  return {
    request,
    footprint: rows.map(({ key }) => textOf(program.evaluation.call(key, input))),
    input: undefined,
  };
}

/** Returns the operation's input in the canonical form that the ids table stores. */
export function storedInput({ reader }: Model, entry: Entry): string {
  entry.input ??= JSON.stringify(reader.shown(entry.request));
  return entry.input;
}
