import { readExactJson } from "@receipts/formats/json/exact-json.ts";
import type { BatchProblem } from "@receipts/formats/solver/batch.ts";
import { readBatch } from "@receipts/formats/solver/batch.ts";
import { withoutMark } from "@receipts/formats/text/byte-order-mark.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import { sourcesFault } from "../../program/fault.ts";
import type { Program } from "../program/program.ts";
import type { BatchReader } from "../program/requests.ts";
import { readTableBatch } from "./table-batch.ts";

/** Reads a batch that does not begin as an array: JSON Lines, or a table. */
export function otherReader(program: Program, { path }: Source): BatchReader {
  return (text, take) => {
    const plain = withoutMark(text);
    if (plain.trim() === "" || /^\s*["\d-]*$/.test(plain.slice(0, 100)))
      return readBatch(text, () => {});
    if (!plain.trimStart().startsWith("{")) return readTableBatch(program, { path, text }, take);
    return isOneObject(plain) ? readBatch(text, () => {}) : readLines({ path, text: plain }, take);
  };
}

/** Returns whether the text is some other JSON document rather than JSON Lines of operations. */
function isOneObject(text: string): boolean {
  const end = text.indexOf("\n");
  const first = readExactJson(end === -1 ? text : text.slice(0, end));
  return !first.ok || !(first.value instanceof Map) || !first.value.has("operation");
}

/** Reads JSON Lines. Each line is parsed as a batch of one, so errors are worded as for arrays. */
function readLines(
  { path, text }: Source,
  take: Parameters<BatchReader>[1],
): BatchProblem | undefined {
  const lineOf = new Map<string, number>();
  for (const [at, line] of text.split("\n").entries()) {
    if (line.trim() === "") continue;
    const place = `${path}:${at + 1}`;
    const problem = readBatch(`[${line}]`, (operation) => {
      const earlier = lineOf.get(operation.id);
      if (earlier !== undefined) {
        throw sourcesFault(
          `${place}: the id ${JSON.stringify(operation.id)} is already used on line ${earlier}.`,
        );
      }
      lineOf.set(operation.id, at + 1);
      take(operation, (pointer, message, hint) =>
        sourcesFault(`${place}: at ${pointer}: ${message}.`, hint),
      );
    });
    if (problem === undefined) continue;
    // Parse the line again without the added brackets, to report the right column.
    const json = readExactJson(line);
    throw json.ok
      ? sourcesFault(
          `${place}: at ${problem.pointer.replace("/0", "") || "the top level"}: ${problem.message}.`,
        )
      : sourcesFault(`${place}:${json.problem.column}: ${json.problem.message}.`);
  }
  return undefined;
}
