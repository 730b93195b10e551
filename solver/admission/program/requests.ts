import type { AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import {
  type BatchOperation,
  type BatchProblem,
  readBatch,
} from "@receipts/formats/solver/batch.ts";
import type { DeferredOperation } from "@receipts/formats/solver/deferred.ts";
import { valueFromJson } from "../../bosatsu/evaluate/value-from-json.ts";
import { createValueTypes, type ValueTypes } from "../../bosatsu/evaluate/value-types.ts";
import {
  createInputError,
  createPointerError,
  InputError,
  type InputErrorInfo,
} from "../../program/input-error.ts";
import { toResultJson } from "../../program/result-json.ts";
import type { OperationRequest } from "./build-problem.ts";
import { createFlatInputCodec, type FlatInputCodec } from "./flat-input.ts";
import type { AdmissionProgram } from "./program.ts";
import { hasNote, stringifyKeysAndNotes } from "./rule-values.ts";

export type ParsedBatch = {
  readonly requests: readonly OperationRequest[];
  /** Returns an input as it appears in the result: fields in declaration order, integers as strings. */
  readonly inputToJson: (request: OperationRequest) => AdmissionOperation["input"];
  /**
   * The operations as they were read. Those carried over from earlier batches come first, each with its age (the
   * number of batches that deferred it). Present only when a queue of deferred operations has to be rewritten.
   */
  readonly operations: readonly (BatchOperation | DeferredOperation)[] | undefined;
};

/** The operations that earlier batches deferred, and the path of their file. */
export type DeferredQueue = {
  readonly path: string;
  readonly operations: readonly DeferredOperation[];
  /** The ids that earlier batches admitted. */
  readonly admitted?: ReadonlySet<string>;
};

/**
 * Parses the batch, decoding each input by its handler's type. The operations that earlier batches deferred
 * (`carried`) come first. Any error rejects the whole batch: the first one is thrown, with its location.
 */
export function readRequests(
  text: string,
  program: AdmissionProgram,
  carried?: DeferredQueue,
  readOperations: BatchReader = readJsonBatch,
): ParsedBatch {
  const context = createReadContext(program);
  const queued = carried?.operations ?? [];
  const queuedIds = new Set(queued.map(({ id }) => id));
  const operations: (BatchOperation | DeferredOperation)[] = [...queued];
  const requests: OperationRequest[] = [];
  // Errors in the batch's structure take precedence over errors in an input.
  let firstError: InputError | undefined;
  const read = (operation: BatchOperation, createError: ErrorFactory): void => {
    if (firstError !== undefined) return;
    const request = toRequest(operation, context, createError);
    if (request instanceof InputError) firstError = request;
    else requests.push(request);
  };
  for (const [index, operation] of queued.entries()) {
    const path = carried?.path ?? "";
    read(operation, (pointer, message, hint) =>
      createInputError(`${path}: at /operations/${index}${pointer}: ${message}.`, hint),
    );
  }
  const problem = readOperations(text, (operation, createError) => {
    if (carried !== undefined) operations.push(operation);
    if (queuedIds.has(operation.id)) {
      const message = `the id ${JSON.stringify(operation.id)} is already used by a carried operation`;
      firstError ??= createError("/id", message);
    } else if (carried?.admitted?.has(operation.id) === true) {
      firstError ??= createError(
        "/id",
        `${JSON.stringify(operation.id)} was already admitted, according to ${carried.path}`,
        "It is already applied, so remove it from the batch.",
      );
    }
    read(operation, createError);
  });
  if (problem !== undefined) throw new InputError(toDiagnostic(problem));
  if (firstError !== undefined) throw firstError;
  return {
    requests,
    inputToJson: (request) => encodeInput(request, context),
    operations: carried === undefined ? undefined : operations,
  };
}

/** Reads operations one at a time, for callers that decide many batches with one program. */
export type RequestReader = Pick<ParsedBatch, "inputToJson"> & {
  /** Throws an `InputError` if the operation does not fit its handler. */
  readonly read: (operation: BatchOperation, createError: ErrorFactory) => OperationRequest;
};

export function createRequestReader(program: AdmissionProgram): RequestReader {
  const context = createReadContext(program);
  return {
    read: (operation, createError) => {
      const request = toRequest(operation, context, createError);
      if (request instanceof InputError) throw request;
      return request;
    },
    inputToJson: (request) => encodeInput(request, context),
  };
}

/** Returns how many batches have deferred the operation, or undefined if it is new. */
export function getAge(
  operation: BatchOperation | DeferredOperation | undefined,
): number | undefined {
  return operation !== undefined && "age" in operation ? operation.age : undefined;
}

/** Passes each operation to `onOperation`, with a function that builds errors at its location. */
export type BatchReader = (
  text: string,
  onOperation: (operation: BatchOperation, createError: ErrorFactory) => void,
) => BatchProblem | undefined;

export const readJsonBatch: BatchReader = (text, onOperation) =>
  readBatch(text, (operation, index) =>
    onOperation(operation, (pointer, message, hint) =>
      createPointerError(`/${index}${pointer}`, message, hint),
    ),
  );

/** Creates an error for a location within one operation. */
type ErrorFactory = (pointer: string, message: string, hint?: string) => InputError;

type ReadContext = {
  readonly program: AdmissionProgram;
  readonly types: ValueTypes;
  /** The fast-path codecs by handler name, for handlers whose input is a flat struct. */
  readonly flatCodecs: ReadonlyMap<string, FlatInputCodec>;
};

function createReadContext(program: AdmissionProgram): ReadContext {
  const types = createValueTypes(program.packages, program.evaluation);
  const flatCodecs = new Map<string, FlatInputCodec>();
  const intern = createInterner();
  for (const [name, { input }] of program.handlers) {
    const codec = createFlatInputCodec(input, types, intern);
    if (codec !== undefined) flatCodecs.set(name, codec);
  }
  return { program, types, flatCodecs };
}

/** The most strings that are interned. */
const internedStringsMax = 65_536;

/** Returns a function that interns strings, since a batch repeats the same few keys. */
function createInterner(): (text: string) => string {
  const interned = new Map<string, string>();
  return (text) => {
    const existing = interned.get(text);
    if (existing !== undefined) return existing;
    if (interned.size < internedStringsMax) interned.set(text, text);
    return text;
  };
}

function toRequest(
  { id, operation, input }: BatchOperation,
  { program, types, flatCodecs }: ReadContext,
  createError: ErrorFactory,
): OperationRequest | InputError {
  const handler = program.handlers.get(operation);
  if (handler === undefined) {
    return createError(
      "/operation",
      `there is no handler ${JSON.stringify(operation)}`,
      `The handlers are ${[...program.handlers.keys()].join(", ")}.`,
    );
  }
  // Reuse the handler's own string, so that a large batch does not store a copy of the name per operation.
  const { name } = handler.exported;
  const value = flatCodecs.get(name)?.read(input);
  if (value !== undefined) return { id, handler: name, input: value };
  const fields = program.rules?.operations.get(name)?.fields;
  const json = fields === undefined ? input : stringifyKeysAndNotes(input, fields);
  const submitted = fields?.some(hasNote) ? { submitted: input } : {};
  const converted = fields && flatCodecs.get(name)?.read(json);
  if (converted !== undefined) return { id, handler: name, input: converted, ...submitted };
  const decoded = valueFromJson(json, handler.input, types);
  if (decoded.ok) return { id, handler: name, input: decoded.value, ...submitted };
  const [first] = decoded.error;
  if (first === undefined) throw new Error("an input was refused without a problem");
  return createError(`/input${first.pointer}`, first.message);
}

function encodeInput(
  { handler, input }: OperationRequest,
  { program, types, flatCodecs }: ReadContext,
): AdmissionOperation["input"] {
  const codec = flatCodecs.get(handler);
  if (codec !== undefined) return codec.toJson(input);
  const definition = program.handlers.get(handler);
  if (definition === undefined) throw new RangeError(`no handler ${handler}`);
  return toResultJson(input, definition.input, types);
}

function toDiagnostic({ position, pointer, message }: BatchProblem): InputErrorInfo {
  const origin =
    position === undefined
      ? ({ tag: "input pointer", pointer } as const)
      : ({ tag: "input text", ...position } as const);
  return { origin, message, hint: undefined };
}
