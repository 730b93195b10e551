import { readExactJson } from "@receipts/formats/json/exact-json.ts";
import type { BatchProblem } from "@receipts/formats/solver/batch.ts";
import { readBatch } from "@receipts/formats/solver/batch.ts";
import { stripByteOrderMark } from "@receipts/formats/text/byte-order-mark.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import { createInputError } from "../../program/input-error.ts";
import { findAmountFieldsByOperation, toMinorUnits } from "../layout/amounts.ts";
import type { AdmissionProgram } from "../program/program.ts";
import { type BatchReader, readJsonBatch } from "../program/requests.ts";
import { type BatchOptions, readTableBatch } from "./table-batch.ts";

/** Creates a reader for a batch in any format. It converts amounts to integer units if `options` declare a scale. */
export function createBatchReader(
  program: AdmissionProgram,
  { path }: Source,
  options: BatchOptions = {},
): BatchReader {
  return (text, onOperation) => {
    const content = stripByteOrderMark(text);
    const start = content.trimStart();
    if (start.startsWith("["))
      return readJsonBatch(text, withScaledAmounts(program, options, onOperation));
    if (start === "" || /^\s*["\d-]*$/.test(content.slice(0, 100)))
      return readBatch(text, () => {});
    if (!start.startsWith("{"))
      return readTableBatch(program, { path, text }, onOperation, options);
    if (isOtherJsonDocument(content)) return readBatch(text, () => {});
    return readJsonLines({ path, text: content }, withScaledAmounts(program, options, onOperation));
  };
}

type OperationCallback = Parameters<BatchReader>[1];

/** Wraps `onOperation` to convert the amounts of JSON inputs. */
function withScaledAmounts(
  program: AdmissionProgram,
  options: BatchOptions,
  onOperation: OperationCallback,
): OperationCallback {
  const { scale = 0 } = options;
  if (scale === 0) return onOperation;
  const byOperation = findAmountFieldsByOperation(program, options);
  return (operation, errorAt) => {
    const amounts = byOperation.get(operation.operation) ?? new Set();
    const input = toMinorUnits(operation.input, { amounts, scale }, (pointer, reason) =>
      errorAt(`/input${pointer}`, reason),
    );
    onOperation({ ...operation, input }, errorAt);
  };
}

/** Returns whether the text is some other JSON document rather than JSON Lines of operations. */
function isOtherJsonDocument(text: string): boolean {
  const end = text.indexOf("\n");
  const first = readExactJson(end === -1 ? text : text.slice(0, end));
  return !first.ok || !(first.value instanceof Map) || !first.value.has("operation");
}

/** Reads JSON Lines. Each line is parsed as a batch of one, so errors are worded as for arrays. */
function readJsonLines(
  { path, text }: Source,
  onOperation: OperationCallback,
): BatchProblem | undefined {
  const lineById = new Map<string, number>();
  for (const [index, line] of text.split("\n").entries()) {
    if (line.trim() === "") continue;
    const location = `${path}:${index + 1}`;
    const problem = readBatch(`[${line}]`, (operation) => {
      const earlierLine = lineById.get(operation.id);
      if (earlierLine !== undefined) {
        throw createInputError(
          `${location}: the id ${JSON.stringify(operation.id)} is already used on line ${earlierLine}.`,
        );
      }
      lineById.set(operation.id, index + 1);
      onOperation(operation, (pointer, message, hint) =>
        createInputError(`${location}: at ${pointer}: ${message}.`, hint),
      );
    });
    if (problem === undefined) continue;
    // Parse the line again without the added brackets, to report the right column.
    const json = readExactJson(line);
    throw json.ok
      ? createInputError(
          `${location}: at ${problem.pointer.replace("/0", "") || "the top level"}: ${problem.message}.`,
        )
      : createInputError(`${location}:${json.error.column}: ${json.error.message}.`);
  }
  return undefined;
}
