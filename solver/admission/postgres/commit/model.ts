import type { AsyncResource } from "node:async_hooks";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import {
  createValueTypes,
  getTypeShape,
  type ValueTypes,
} from "../../../bosatsu/evaluate/value-types.ts";
import { createSourceError } from "../../../program/input-error.ts";
import type { CompiledSources } from "../../decide-batch.ts";
import type { OperationRequest } from "../../program/build-problem.ts";
import { listLegKeys } from "../../program/legs.ts";
import { type AdmissionProgram, loadProgram } from "../../program/program.ts";
import { createRequestReader, type RequestReader } from "../../program/requests.ts";
import { AdmissionError } from "../error.ts";

/** A compiled program, with the data that all of its batches share. */
export type TableModel = {
  readonly program: AdmissionProgram;
  readonly texts: CompiledSources["texts"];
  readonly types: ValueTypes;
  readonly reader: RequestReader;
  /**
   * Whether the program was generated from JSON rules, in which case its handlers cannot differ from the
   * specification.
   */
  readonly isDeclared: boolean;
};

/** A parsed operation, which can be reused across transaction retries. */
export type BatchEntry = {
  readonly request: OperationRequest;
  /** The keys that the operation's declaration names. */
  readonly footprint: readonly string[];
  /** Caches the result of `getStoredInput`. */
  input: string | undefined;
  /** The asynchronous context of the caller of `submit`, if there is a callback. */
  context?: AsyncResource;
};

/** The longest id, in UTF-8 bytes. A PostgreSQL index entry must fit in a third of a page. */
const idBytesMax = 1000;

/** Loads a compiled program. Throws if its state cannot be stored as a table column. */
export function loadTableModel(compiled: CompiledSources, isDeclared: boolean): TableModel {
  const program = loadProgram(compiled.packages, compiled.userPackages, {}, compiled.rules);
  const types = createValueTypes(program.packages, program.evaluation);
  const state = getTypeShape(program.specification.state, types);
  const isTable =
    state.tag === "Dict" &&
    getTypeShape(state.key, types).tag === "String" &&
    getTypeShape(state.value, types).tag === "Int";
  if (!isTable) {
    throw createSourceError(
      program.specification.location,
      "A database table needs a specification whose state is a Dict[String, Int].",
      "Keep one balance per key, or pass the state as a file with --state.",
    );
  }
  return {
    program,
    texts: compiled.texts,
    types,
    reader: createRequestReader(program),
    isDeclared,
  };
}

/** Creates the entry for a request. Throws an `AdmissionError` if its id cannot be stored unchanged. */
export function createBatchEntry({ program }: TableModel, request: OperationRequest): BatchEntry {
  const { id } = request;
  if (id.includes("\0") || !id.isWellFormed() || Buffer.byteLength(id) > idBytesMax) {
    throw new AdmissionError(
      "operation",
      `The id ${quoteInput(id)} cannot be stored; use valid Unicode without NUL, of at most ${idBytesMax} bytes.`,
    );
  }
  return {
    request,
    footprint: listLegKeys(program, request),
    input: undefined,
  };
}

/** Returns the operation's input in the canonical form that the ids table stores. */
export function getStoredInput({ reader }: TableModel, entry: BatchEntry): string {
  entry.input ??= JSON.stringify(reader.inputToJson(entry.request));
  return entry.input;
}
