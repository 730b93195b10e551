import type { AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import {
  type BatchOperation,
  type BatchProblem,
  readBatch,
} from "@receipts/formats/solver/batch.ts";
import type { Deferred } from "@receipts/formats/solver/deferred.ts";
import { valueFromJson } from "../../bosatsu/evaluate/value-from-json.ts";
import { type ValueTypes, valueTypes } from "../../bosatsu/evaluate/value-types.ts";
import { type Fault, FaultError, questionFault, sourcesFault } from "../../program/fault.ts";
import { shownJson } from "../../program/shown-json.ts";
import type { Request } from "./ask.ts";
import { type PlainInput, plainInput } from "./plain-input.ts";
import type { Program } from "./program.ts";

export type ReadBatch = {
  readonly requests: readonly Request[];
  /** An input as the result shows it: fields in the order of their type, integers as text. */
  readonly shown: (request: Request) => AdmissionOperation["input"];
  /**
   * The operations as they were read; carried ones come first, with their age. Present only when there
   * is a queue of them to be written anew.
   */
  readonly operations: readonly (BatchOperation | Deferred)[] | undefined;
};

/** What earlier batches have left out, and the path of the file that holds it. */
export type Queue = {
  readonly path: string;
  readonly operations: readonly Deferred[];
  /** The ids that earlier batches admitted. */
  readonly admitted?: ReadonlySet<string>;
};

/**
 * Reads the batch's text, each input by its handler's type, after the operations that `carried` holds.
 * The first fault refuses the whole batch: throws a `FaultError` that names its place.
 */
export function readRequests(
  text: string,
  program: Program,
  carried?: Queue,
  readEach: BatchReader = readJson,
): ReadBatch {
  const reading = readingFor(program);
  const waiting = carried?.operations ?? [];
  const waitingIds = new Set(waiting.map(({ id }) => id));
  const operations: (BatchOperation | Deferred)[] = [...waiting];
  const requests: Request[] = [];
  // Errors in the batch's structure take precedence over errors in an input.
  let fault: FaultError | undefined;
  const read = (operation: BatchOperation, faultAt: FaultAt): void => {
    if (fault !== undefined) return;
    const request = requestOf(operation, reading, faultAt);
    if (request instanceof FaultError) fault = request;
    else requests.push(request);
  };
  for (const [index, operation] of waiting.entries()) {
    const path = carried?.path ?? "";
    read(operation, (pointer, message, hint) =>
      sourcesFault(`${path}: at /operations/${index}${pointer}: ${message}.`, hint),
    );
  }
  const problem = readEach(text, (operation, faultAt) => {
    if (carried !== undefined) operations.push(operation);
    if (waitingIds.has(operation.id)) {
      const message = `the id ${JSON.stringify(operation.id)} is already used by a carried operation`;
      fault ??= faultAt("/id", message);
    } else if (carried?.admitted?.has(operation.id) === true) {
      fault ??= faultAt(
        "/id",
        `${JSON.stringify(operation.id)} was already admitted, according to ${carried.path}`,
        "Remove the operation from the batch, or give it a new id if it is a new operation.",
      );
    }
    read(operation, faultAt);
  });
  if (problem !== undefined) throw new FaultError(faultOf(problem));
  if (fault !== undefined) throw fault;
  return {
    requests,
    shown: (request) => shownInput(request, reading),
    operations: carried === undefined ? undefined : operations,
  };
}

/** Reads operations one at a time, for callers that judge many batches with one program. */
export type RequestReader = Pick<ReadBatch, "shown"> & {
  /** Throws a `FaultError` if the operation does not fit its handler. */
  readonly read: (operation: BatchOperation, faultAt: FaultAt) => Request;
};

export function requestReader(program: Program): RequestReader {
  const reading = readingFor(program);
  return {
    read: (operation, faultAt) => {
      const request = requestOf(operation, reading, faultAt);
      if (request instanceof FaultError) throw request;
      return request;
    },
    shown: (request) => shownInput(request, reading),
  };
}

/** Returns how many batches have left the operation out, or undefined if it is new. */
export function ageOf(operation: BatchOperation | Deferred | undefined): number | undefined {
  return operation !== undefined && "age" in operation ? operation.age : undefined;
}

/** Passes each operation to `take`, with a function that builds errors at its location. */
export type BatchReader = (
  text: string,
  take: (operation: BatchOperation, faultAt: FaultAt) => void,
) => BatchProblem | undefined;

export const readJson: BatchReader = (text, take) =>
  readBatch(text, (operation, index) =>
    take(operation, (pointer, message, hint) =>
      questionFault(`/${index}${pointer}`, message, hint),
    ),
  );

/** A fault at a place within one operation. */
type FaultAt = (pointer: string, message: string, hint?: string) => FaultError;

type Reading = {
  readonly program: Program;
  readonly types: ValueTypes;
  /** By the name of the handler, for those whose input is plain. */
  readonly plain: ReadonlyMap<string, PlainInput>;
};

function readingFor(program: Program): Reading {
  const types = valueTypes(program.packages, program.evaluation);
  const plain = new Map<string, PlainInput>();
  const keep = interner();
  for (const [name, { input }] of program.handlers) {
    const found = plainInput(input, types, keep);
    if (found !== undefined) plain.set(name, found);
  }
  return { program, types, plain };
}

/** The most strings that are interned. */
const internedMax = 65_536;

/** Returns a function that interns strings, since a batch repeats the same few keys. */
function interner(): (text: string) => string {
  const kept = new Map<string, string>();
  return (text) => {
    const known = kept.get(text);
    if (known !== undefined) return known;
    if (kept.size < internedMax) kept.set(text, text);
    return text;
  };
}

function requestOf(
  { id, operation, input }: BatchOperation,
  { program, types, plain }: Reading,
  faultAt: FaultAt,
): Request | FaultError {
  const handler = program.handlers.get(operation);
  if (handler === undefined) {
    return faultAt(
      "/operation",
      `there is no handler ${JSON.stringify(operation)}`,
      `The handlers are ${[...program.handlers.keys()].join(", ")}.`,
    );
  }
  // The handler's own text, so that a large batch does not hold the name once an operation.
  const { name } = handler.exported;
  const value = plain.get(name)?.read(input);
  if (value !== undefined) return { id, handler: name, input: value };
  const read = valueFromJson(input, handler.input, types);
  if (read.ok) return { id, handler: name, input: read.value };
  const [first] = read.problems;
  if (first === undefined) throw new Error("an input was refused without a problem");
  return faultAt(`/input${first.pointer}`, first.message);
}

function shownInput(
  { handler, input }: Request,
  { program, types, plain }: Reading,
): AdmissionOperation["input"] {
  const short = plain.get(handler);
  if (short !== undefined) return short.shown(input);
  const found = program.handlers.get(handler);
  if (found === undefined) throw new RangeError(`no handler ${handler}`);
  return shownJson(input, found.input, types);
}

function faultOf({ position, pointer, message }: BatchProblem): Fault {
  const at =
    position === undefined
      ? ({ tag: "question", pointer } as const)
      : ({ tag: "question text", ...position } as const);
  return { at, message, hint: undefined };
}
