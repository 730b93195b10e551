import { readFileSync } from "node:fs";
import { encodeAdmission } from "@receipts/formats/solver/admission-text.ts";
import { compile } from "../../bosatsu/compile.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import type { AdmitOptions } from "../admit.ts";
import { admit, type Submission } from "../admit.ts";
import { type Compiled, type Judged, withOwn } from "../judge.ts";
import { resultInParts } from "../result/result.ts";
import { admissionLines } from "../result/text.ts";

/** The demo's files by name, so that a test can change a line of one and see what becomes of it. */
export type Files = ReadonlyMap<string, string>;

export const domain = "ledger.bosatsu";
export const spec = "ledger.spec.bosatsu";
export const handlers = "ledger_handlers.bosatsu";
export const batchName = "batch-sample.json";

export function demoFile(path: string): Source {
  const url = new URL(`../../../content/demos/admission/${path}`, import.meta.url);
  return { path, text: readFileSync(url, "utf8") };
}

export const miniLedger: Files = new Map(
  [domain, spec, handlers, batchName].map((name) => [name, demoFile(name).text]),
);

/** The demo with a property that keeps the balance of D even. */
export const parityLedger = withFile(miniLedger, spec, demoFile("ledger_parity.spec.bosatsu").text);

/** Operations that earlier batches left out; none, unless there is such a file. */
export const carriedName = "carried.json";

/** The balances to start from; those of the specification, unless there is such a file. */
export const stateName = "state.csv";

/** Replaces the first `from` in a file. Throws when there is none: the test would test nothing. */
export function edited(files: Files, name: string, from: string, to: string): Files {
  const text = files.get(name) ?? "";
  if (!text.includes(from)) throw new Error(`${name} has no ${JSON.stringify(from)}`);
  return new Map(files).set(
    name,
    text.replace(from, () => to),
  );
}

/** Removes the demo's rule that amounts are positive, so that only balances decide. */
export function withoutRule(files: Files): Files {
  const edits = [
    ["Require, ", ""],
    [", is_positive", ""],
    [
      `[
      Require("an amount above 0", is_positive),
      Dec(source_of, amount_of),
      Inc(target_of, amount_of),
    ]`,
      "[Dec(source_of, amount_of), Inc(target_of, amount_of)]",
    ],
  ] as const;
  const ruleless = edits.reduce(
    (before, [from, to]) => edited(before, "ledger.spec.bosatsu", from, to),
    files,
  );
  return edited(ruleless, "ledger.bosatsu", "  1 <= amount\n", "  amount.eq_Int(amount)\n");
}

export function withFile(files: Files, name: string, text: string): Files {
  return new Map(files).set(name, text);
}

/** Admits the batch among the files by all their packages. Lints do not stop it. */
export function admitFiles(
  files: Files,
  lints: "error" | "warn" = "warn",
  options: Pick<AdmitOptions, "mode" | "replay"> & { readonly searchBound?: number } = {},
) {
  const source = (path: string): Source => ({ path, text: files.get(path) ?? "" });
  return answer({
    sources: sourcesOf(files),
    batch: source(batchName),
    ...(files.has(carriedName) ? { carried: source(carriedName) } : {}),
    ...(files.has(stateName)
      ? { state: source(stateName), tables: () => import("../tables.ts") }
      : {}),
    options: { lints, searchBound: 8, ...options },
  });
}

/** Admits, and adds the texts that `yichus admit --explain` writes and prints. */
export async function answer(submission: Submission) {
  const admitted = await admit(submission);
  const { admission } = admitted;
  const text = admission === undefined ? "" : [...admissionLines(admission, true)].join("");
  return { ...admitted, result: admission && encodeAdmission(admission), text };
}

export function sourcesOf(files: Files): readonly Source[] {
  return [...files].flatMap(([path, text]) => (path.endsWith(".bosatsu") ? [{ path, text }] : []));
}

/** Compiles the Bosatsu files. Throws on an error, but not on a lint. */
export function compiled(files: Files): Compiled {
  const sources = sourcesOf(files);
  const compilation = compile(sources, { lints: "warn" });
  if (compilation.failed) throw new Error(JSON.stringify(compilation.problems[0]));
  return withOwn(compilation, sources);
}

/** Returns the text of the result, with placeholders for the digests of its files. */
export function resultText(judged: Judged): string {
  const file = { path: "batch.json", sha256: "0".repeat(64) };
  const carried = judged.operations && file;
  return encodeAdmission(resultInParts(judged, { sources: [], batch: file, carried }));
}
