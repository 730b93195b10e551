import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { OperationRequest } from "../../program/build-problem.ts";
import { listLegKeys } from "../../program/legs.ts";
import { splitKeyParts } from "../../rules/composite-key.ts";
import { mapKeyFields } from "../../rules/legs.ts";
import { quoteIdentifier } from "../table/catalog.ts";
import type { BalanceTable } from "../table/table.ts";
import { normalizeKeyPart, temporalTypes } from "../table/temporal-keys.ts";
import type { TableModel } from "./model.ts";

/**
 * Gives the dates and times in an operation's keys their one spelling, and throws if one has none. A Bosatsu
 * specification computes its keys, so they must already have it.
 */
export function normalizeKeys(
  { program }: TableModel,
  keyColumns: BalanceTable["keyColumns"],
  request: OperationRequest,
  createError: (pointer: string, message: string) => Error,
): OperationRequest {
  if (!keyColumns.some(({ type }) => temporalTypes.has(type))) return request;
  const normalize = (part: string, position: number) =>
    normalizeKeyPart(part, keyColumns[position]);
  const operation = program.rules?.operations.get(request.handler);
  const input =
    operation &&
    mapKeyFields(operation, request.input, (part, position) => normalize(part, position) ?? part);
  const normalized = { ...request, input: input ?? request.input };
  for (const key of listLegKeys(program, normalized)) {
    const parts = keyColumns.length > 1 ? (splitKeyParts(key) ?? []) : [key];
    const invalid = parts.findIndex((part, position) => normalize(part, position) !== part);
    const column = keyColumns[invalid];
    if (column === undefined) continue;
    const spelling = normalize(parts[invalid] ?? "", invalid);
    if (spelling !== undefined)
      throw createError(
        "/input",
        `the key ${quoteInput(parts[invalid] ?? "")} must be written as ${quoteInput(spelling)}`,
      );
    const problem = `${quoteInput(parts[invalid] ?? "")} is not a ${column.cast} for the key column ${quoteIdentifier(column.name)}`;
    throw createError(
      "/input",
      `${problem}; write it like ${temporalTypes.get(column.type)?.example}`,
    );
  }
  return normalized;
}
