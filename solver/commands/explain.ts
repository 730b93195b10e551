import { CannotRunError, type CommandContext } from "@receipts/command-line/context.ts";
import { readPlainJson } from "@receipts/formats/json/plain-json.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import {
  type Admission,
  type AdmissionOperation,
  anyAdmissionSchema,
} from "@receipts/formats/solver/admission.ts";
import { explainOperation } from "@receipts/formats/solver/admission-messages.ts";
import { compactSchema, expandCompact } from "@receipts/formats/solver/compact.ts";
import { findSimilarNames } from "../bosatsu/resolve/similar-names.ts";
import { findExplainedOperation } from "../certificate/explain-operation.ts";
import { readText } from "./sources.ts";

type ExplainOptions = { readonly result: string; readonly ids: readonly string[] };

/** Prints the verdicts and reasons of operations in an earlier result. */
export function runExplainCommand(
  { result, ids }: ExplainOptions,
  { files, out }: Pick<CommandContext, "files" | "out">,
): 0 {
  const read = readText(files, result);
  if (!read.ok) throw new CannotRunError(read.error);
  const parsed = parseAdmission(read.value.text);
  if (!parsed.ok) throw new CannotRunError(`${result}: ${parsed.error}.`);
  const admission = parsed.value;
  const selected = ids.map(
    (id) => findExplainedOperation(admission, id) ?? throwUnknownId(admission, id, result),
  );
  for (const operation of selected) {
    for (const message of formatVerdict(operation, admission)) out(`${message}\n`);
    for (const { id, message } of admission.database?.warnings ?? [])
      if (id === operation.id) out(`${message}\n`);
  }
  return 0;
}

function throwUnknownId({ operations }: Admission, id: string, result: string): never {
  const similarIds = findSimilarNames(
    id,
    operations.map((each) => each.id),
  );
  const hint = similarIds.length === 0 ? "" : `; similar ids: ${similarIds.join(", ")}`;
  throw new CannotRunError(`${result}: there is no operation "${id}"${hint}.`);
}

function formatVerdict(operation: AdmissionOperation, admission: Admission): readonly string[] {
  if (operation.verdict !== "admitted") return explainOperation(operation, admission);
  if (admission.database?.steps !== undefined)
    return [`${operation.id} is admitted, in arrival order.`];
  const order = operation.path === "search" ? "the order found" : "any order";
  return [`${operation.id} is admitted, in ${order}.`];
}

/** Reads a full or compact result, or returns an error message. */
function parseAdmission(text: string): Result<Admission, string> {
  const read = readPlainJson(text);
  if (!read.ok) return failure(`invalid JSON: ${read.error.message}`);
  const compact = compactSchema.safeParse(read.value);
  if (compact.success) return success(expandCompact(compact.data));
  const full = anyAdmissionSchema.safeParse(read.value);
  return full.success ? success(full.data) : failure("not an admission result");
}
