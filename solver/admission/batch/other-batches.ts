import { readExactJson } from "@receipts/formats/json/exact-json.ts";
import type { BatchProblem } from "@receipts/formats/solver/batch.ts";
import { readBatch } from "@receipts/formats/solver/batch.ts";
import { withoutMark } from "@receipts/formats/text/byte-order-mark.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import { sourcesFault } from "../../program/fault.ts";
import { amountsByOperation, inUnits } from "../layout/amounts.ts";
import type { Program } from "../program/program.ts";
import { type BatchReader, readJson } from "../program/requests.ts";
import { type BatchOptions, readTableBatch } from "./table-batch.ts";

/** Reads a batch in any format, and converts its amounts to whole units if `options` declare a scale. */
export function otherReader(
  program: Program,
  { path }: Source,
  options: BatchOptions = {},
): BatchReader {
  return (text, take) => {
    const plain = withoutMark(text);
    const start = plain.trimStart();
    if (start.startsWith("[")) return readJson(text, scaling(program, options, take));
    if (start === "" || /^\s*["\d-]*$/.test(plain.slice(0, 100))) return readBatch(text, () => {});
    if (!start.startsWith("{")) return readTableBatch(program, { path, text }, take, options);
    if (isOneObject(plain)) return readBatch(text, () => {});
    return readLines({ path, text: plain }, scaling(program, options, take));
  };
}

type Take = Parameters<BatchReader>[1];

/** Wraps `take` to convert the amounts of JSON inputs. */
function scaling(program: Program, options: BatchOptions, take: Take): Take {
  const { scale = 0 } = options;
  if (scale === 0) return take;
  const byOperation = amountsByOperation(program, options);
  return (operation, faultAt) => {
    const amounts = byOperation.get(operation.operation) ?? new Set();
    const input = inUnits(operation.input, { amounts, scale }, (pointer, why) =>
      faultAt(`/input${pointer}`, why),
    );
    take({ ...operation, input }, faultAt);
  };
}

/** Returns whether the text is some other JSON document rather than JSON Lines of operations. */
function isOneObject(text: string): boolean {
  const end = text.indexOf("\n");
  const first = readExactJson(end === -1 ? text : text.slice(0, end));
  return !first.ok || !(first.value instanceof Map) || !first.value.has("operation");
}

/** Reads JSON Lines. Each line is parsed as a batch of one, so errors are worded as for arrays. */
function readLines({ path, text }: Source, take: Take): BatchProblem | undefined {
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
