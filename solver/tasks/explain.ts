import { CannotRun, type World } from "@receipts/command-line/world.ts";
import { readPlainJson } from "@receipts/formats/json/plain-json.ts";
import {
  type Admission,
  type AdmissionOperation,
  anyAdmissionSchema,
} from "@receipts/formats/solver/admission.ts";
import { sentencesOf } from "@receipts/formats/solver/admission-sentences.ts";
import { compactSchema, expanded } from "@receipts/formats/solver/compact.ts";
import { nearNames } from "../bosatsu/resolve/near-names.ts";
import { explained } from "../certificate/explained.ts";
import { readText } from "./sources.ts";

type Options = { readonly result: string; readonly ids: readonly string[] };

/** Prints the verdicts and reasons of operations in an earlier result. */
export function explain({ result, ids }: Options, { files, out }: Pick<World, "files" | "out">): 0 {
  const read = readText(files, result);
  if (!read.ok) throw new CannotRun(read.fault);
  const admission = admissionIn(read.source.text);
  if (typeof admission === "string") throw new CannotRun(`${result}: ${admission}.`);
  const found = ids.map((id) => explained(admission, id) ?? unknown(admission, id, result));
  for (const operation of found) {
    for (const sentence of verdictSentences(operation, admission)) out(`${sentence}\n`);
  }
  return 0;
}

function unknown({ operations }: Admission, id: string, result: string): never {
  const near = nearNames(
    id,
    operations.map((each) => each.id),
  );
  const hint = near.length === 0 ? "" : `; similar ids: ${near.join(", ")}`;
  throw new CannotRun(`${result}: there is no operation "${id}"${hint}.`);
}

function verdictSentences(operation: AdmissionOperation, admission: Admission): readonly string[] {
  if (operation.verdict !== "admitted") return sentencesOf(operation, admission);
  const order = operation.path === "search" ? "the order found" : "any order";
  return [`${operation.id} is admitted, in ${order}.`];
}

/** Reads a full or compact result, or returns an error message. */
function admissionIn(text: string): Admission | string {
  const read = readPlainJson(text);
  if (!read.ok) return `invalid JSON: ${read.problem.message}`;
  const short = compactSchema.safeParse(read.value);
  if (short.success) return expanded(short.data);
  const whole = anyAdmissionSchema.safeParse(read.value);
  return whole.success ? whole.data : "not an admission result";
}
