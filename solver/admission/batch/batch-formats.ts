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
    const trimmedText = content.trimStart();
    if (trimmedText.startsWith("["))
      return readJsonBatch(text, withScaledAmounts(program, options, onOperation));
    if (trimmedText === "" || /^\s*["\d-]*$/.test(content.slice(0, 100)))
      return readBatch(text, () => {});
    if (!trimmedText.startsWith("{"))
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
  const amountFieldsByOperation = findAmountFieldsByOperation(program, options);
  return (operation, createError) => {
    const amounts = amountFieldsByOperation.get(operation.operation) ?? new Set();
    const input = toMinorUnits(operation.input, { amounts, scale }, (pointer, reason) =>
      createError(`/input${pointer}`, reason),
    );
    onOperation({ ...operation, input }, createError);
  };
}

/** Returns whether the text is some other JSON document rather than JSON Lines of operations. */
function isOtherJsonDocument(text: string): boolean {
  const end = text.indexOf("\n");
  const firstLine = readExactJson(end === -1 ? text : text.slice(0, end));
  return !firstLine.ok || !(firstLine.value instanceof Map) || !firstLine.value.has("operation");
}

/**
 * Reads JSON Lines. Each line is parsed as an array with one operation, so that its error messages match those for a
 * JSON array.
 */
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
