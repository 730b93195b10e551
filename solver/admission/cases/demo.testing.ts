import { readFileSync } from "node:fs";
import { encodeAdmission } from "@receipts/formats/solver/encode-admission.ts";
import { compile } from "../../bosatsu/compile.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import type { AdmitOptions } from "../admit.ts";
import { type AdmissionSubmission, admit } from "../admit.ts";
import { type BatchDecision, type CompiledSources, withUserPackages } from "../decide-batch.ts";
import { formatAdmissionLines } from "../result/format-report.ts";
import { buildLazyResult } from "../result/result.ts";

/**
 * The files of the demo ledger in `content/demos/admission/`, by name, so that a test can edit one line and check the
 * effect.
 */
export type DemoFiles = ReadonlyMap<string, string>;

export const domainFileName = "ledger.bosatsu";
export const specFileName = "ledger.spec.bosatsu";
export const handlersFileName = "ledger_handlers.bosatsu";
export const batchFileName = "batch-sample.json";

/** A replacement in the handlers that reads the target's balance from the state before the debit. */
export const staleReadEdit = [
  "now = now.with_balance(source, balance_of(now, source).sub(amount))\n    now = now.with_balance(target,",
  "debited = now.with_balance(source, balance_of(now, source).sub(amount))\n    now = debited.with_balance(target,",
] as const;

export function readDemoFile(path: string): Source {
  const url = new URL(`../../../content/demos/admission/${path}`, import.meta.url);
  return { path, text: readFileSync(url, "utf8") };
}

export const miniLedger: DemoFiles = new Map(
  [domainFileName, specFileName, handlersFileName, batchFileName].map((name) => [
    name,
    readDemoFile(name).text,
  ]),
);

/** The demo with a property that keeps the balance of D even. */
export const parityLedger = withFile(
  miniLedger,
  specFileName,
  readDemoFile("ledger_parity.spec.bosatsu").text,
);

/** The optional file of operations that earlier batches deferred. */
export const carriedFileName = "carried.json";

/** The optional file of initial balances. Without it, the specification's balances are used. */
export const stateFileName = "state.csv";

/** Replaces the first `from` in a file. Throws if there is none, because the test would then check nothing. */
export function replaceInFile(files: DemoFiles, name: string, from: string, to: string): DemoFiles {
  const text = files.get(name) ?? "";
  if (!text.includes(from)) throw new Error(`${name} has no ${JSON.stringify(from)}`);
  return new Map(files).set(
    name,
    text.replace(from, () => to),
  );
}

/** Removes the demo's rule that amounts are positive, so that only balances decide. */
export function withoutPositiveAmountRule(files: DemoFiles): DemoFiles {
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
  const withEditedSpec = edits.reduce(
    (before, [from, to]) => replaceInFile(before, "ledger.spec.bosatsu", from, to),
    files,
  );
  return replaceInFile(
    withEditedSpec,
    "ledger.bosatsu",
    "  1 <= amount\n",
    "  amount.eq_Int(amount)\n",
  );
}

export function withFile(files: DemoFiles, name: string, text: string): DemoFiles {
  return new Map(files).set(name, text);
}

/**
 * Runs admission on the batch file, with all Bosatsu files in `files` as the program. By default, lints are only
 * warnings.
 */
export function admitFiles(
  files: DemoFiles,
  lints: "error" | "warn" = "warn",
  options: Pick<AdmitOptions, "mode" | "replay"> & { readonly searchBound?: number } = {},
) {
  const source = (path: string): Source => ({ path, text: files.get(path) ?? "" });
  return admitWithText({
    sources: getBosatsuSources(files),
    batch: source(batchFileName),
    ...(files.has(carriedFileName) ? { carried: source(carriedFileName) } : {}),
    ...(files.has(stateFileName)
      ? { state: source(stateFileName), tables: () => import("../tables.ts") }
      : {}),
    options: { lints, searchBound: 8, ...options },
  });
}

/** Runs `admit`, and adds the result file (`result`) and the report (`text`) that `yichus admit --explain` produces. */
export async function admitWithText(submission: AdmissionSubmission) {
  const outcome = await admit(submission);
  const { admission } = outcome;
  const text =
    admission === undefined ? "" : [...(await formatAdmissionLines(admission, true))].join("");
  return { ...outcome, result: admission && encodeAdmission(admission), text };
}

export function getBosatsuSources(files: DemoFiles): readonly Source[] {
  return [...files].flatMap(([path, text]) => (path.endsWith(".bosatsu") ? [{ path, text }] : []));
}

/** Compiles the Bosatsu files. Throws on an error, but not on a lint. */
export function compileFiles(files: DemoFiles): CompiledSources {
  const sources = getBosatsuSources(files);
  const compilation = compile(sources, { lints: "warn" });
  if (compilation.failed) throw new Error(JSON.stringify(compilation.problems[0]));
  return withUserPackages(compilation, sources);
}

/** Encodes the admission result as text, with placeholders for the digests of its input files. */
export function encodeDecision(batchDecision: BatchDecision): string {
  const file = { path: "batch.json", sha256: "0".repeat(64) };
  const carried = batchDecision.operations && file;
  return encodeAdmission(buildLazyResult(batchDecision, { sources: [], batch: file, carried }));
}
