import path from "node:path";
import type { Run, Verdict } from "@receipts/formats/engine/manifest.ts";
import type { RerunFinding } from "@receipts/formats/engine/rerun-report.ts";
import { gitIgnored } from "../privacy/git-ignored.ts";
import { artifactsFolder, manifestPath, root } from "../project.ts";
import { acceptedOf, acceptedPath, filesOf, type Outputs, readAccepted } from "./accepted.ts";
import { differencesBetween, sha256 } from "./differences.ts";
import type { Execution } from "./execution.ts";
import { type Content, comparableBytes, digestOfContent } from "./inputs/content.ts";
import { lineEndingChange, lineEndingFix } from "./line-endings.ts";
import { lineOf } from "./manifest-file.ts";
import { deniedFeature } from "./starting/node.ts";
import { toolChanges } from "./tools.ts";
import { differingLines, isEquivalent, variationRemedy } from "./variation.ts";

/** A row as it really ran, with every digest filled in, and its verdict. */
export type Judged = {
  readonly row: Run;
  /** How the process ended, whatever is declared; left out when there was none. */
  readonly exitCode?: number;
  /** True when it was not executed, since nothing has changed since it was. */
  readonly isReused?: boolean;
  readonly verdict: Verdict;
  readonly findings: readonly RerunFinding[];
};

/** Returns the row with the digests of what this execution read and wrote. */
export function rowOf(run: Run, execution: Execution): Run {
  const measured = (content: Content | undefined) =>
    content === undefined ? {} : { digest: digestOf(content), bytes: content.length };
  return {
    ...run,
    materials: run.materials.map((material) => ({
      ...material,
      ...measured(execution.materials.get(material.name)),
    })),
    products: run.products.map((product) => ({
      ...product,
      ...measured(execution.products.get(product.name)),
    })),
    byproducts: run.byproducts.map(({ name }) => ({
      name,
      digest: { sha256: sha256(execution[name]) },
    })),
  };
}

/** Compares one execution with what the manifest and the accepted files hold. */
export async function judge(run: Run, execution: Execution, manifestText: string): Promise<Judged> {
  const ran = { row: rowOf(run, execution), exitCode: execution.exitCode };
  const { row } = ran;
  const faults = faultsOf(run, execution);
  if (faults.length > 0) {
    // A script often fails because git converted its line endings.
    const converted = changedInputs(run, execution.materials).filter(isAboutLineEndings);
    return { ...ran, verdict: "fail", findings: [...faults, ...converted] };
  }
  if (isUnaccepted(run)) {
    const message = `has no accepted result yet. Review ${path.posix.join(artifactsFolder, run.id)}/, then run \`npx --no -- receipts accept ${run.id}\``;
    return { ...ran, verdict: "unknown", findings: [finding("process", run.id, message)] };
  }
  const findings = [
    ...changedInputs(run, execution.materials),
    ...(await changedOutputs(run, row, execution)),
  ].map((each) => ({
    ...each,
    source: each.source ?? { path: manifestPath, line: lineOf(manifestText, run, each.name) },
  }));
  return { ...ran, verdict: findings.length === 0 ? "good" : "bad", findings };
}

/** Returns whether a run has a file without an accepted digest. */
export function isUnaccepted({ materials, products, byproducts }: Run): boolean {
  return [...materials, ...products, ...byproducts].some(({ digest }) => digest === undefined);
}

/**
 * Holds a run that gave what its row pins to the files in `accepted/` as well, which a reviewer reads: it
 * is `bad` when one of them says something else.
 */
export async function heldToAccepted(judged: Judged): Promise<Judged> {
  if (judged.verdict !== "good") return judged;
  const { wrong } = await acceptedOf(judged.row);
  if (wrong.length === 0) return judged;
  const findings = wrong.map(async (file) => {
    const path = acceptedPath(judged.row, file);
    const message = `matches ${manifestPath}, but ${path} does not: that file ${await whyNotAccepted(judged.row, file)}`;
    return { ...finding("product", file, message), source: { path, line: 1 } };
  });
  return { ...judged, verdict: "bad", findings: await Promise.all(findings) };
}

/** Says why a run's file in `accepted/` does not match its digest, such as `was edited or is missing`. */
export async function whyNotAccepted(run: Run, file: string): Promise<string> {
  const output =
    run.products.find(({ name }) => name === file) ??
    run.byproducts.find(({ name }) => `${name}.txt` === file);
  const change = lineEndingChange(await readAccepted(run, file), output?.digest?.sha256);
  return change === undefined ? "was edited or is missing" : `${change}. ${lineEndingFix}`;
}

/** Returns a finding for each input that differs from its accepted version. */
export function changedInputs(
  run: Run,
  materials: ReadonlyMap<string, Content>,
): readonly RerunFinding[] {
  const read = run.materials.map(({ name }) => ({ name, digest: digestOf(materials.get(name)) }));
  const accepted = new Map(run.materials.map(({ name, digest }) => [name, digest?.sha256]));
  return changed("material", run.materials, read).map((each) => {
    const change = lineEndingChange(
      comparableBytes(materials.get(each.name)),
      accepted.get(each.name),
    );
    return change === undefined ? each : { ...each, message: `${change}. ${lineEndingFix}` };
  });
}

export function isAboutLineEndings({ message }: RerunFinding): boolean {
  return message.endsWith(lineEndingFix);
}

/** Adds changed tool versions, as a possible cause, to the findings of an executed run that differs or failed. */
export function withToolChanges(judged: Judged): Judged {
  const { row, verdict, findings } = judged;
  if (verdict !== "bad" && verdict !== "fail") return judged;
  const changes = toolChanges(row).map((each) => finding("process", row.id, `used ${each}`));
  return { ...judged, findings: [...findings, ...changes] };
}

/**
 * Judges a run that this machine cannot execute: `unavailable`, with the reason, when its accepted result can
 * still be shown; `bad` when its sources have changed since; `unknown` when no result was accepted.
 */
export function judgeUnavailable(
  run: Run,
  { materials, accepted, reason }: Lacking,
  manifestText: string,
): Judged {
  const said = finding("requires", run.requires.join(", "), reason);
  if (accepted === undefined) {
    const message = "has no accepted result to show instead";
    const converted = changedInputs(run, materials).filter(isAboutLineEndings);
    const findings = [said, finding("process", run.id, message), ...converted];
    return { row: run, verdict: "unknown", findings };
  }
  const findings = changedInputs(run, materials).map((each) => ({
    ...each,
    source: { path: manifestPath, line: lineOf(manifestText, run, each.name) },
  }));
  const verdict = findings.length === 0 ? "unavailable" : "bad";
  return { row: run, verdict, findings: [said, ...findings] };
}

/** What there is of a run that was not executed: what it would read, and what was accepted of it. */
export type Lacking = {
  readonly materials: ReadonlyMap<string, Content>;
  readonly accepted: Outputs | undefined;
  readonly reason: string;
};

/** Fails a run whose second execution gave other bytes, and says where they differ. */
export function judgeSecond(judged: Judged, first: Execution, second: Execution): Judged {
  const others = filesOf(second);
  const findings: RerunFinding[] = [...filesOf(first)].flatMap(([file, bytes]) => {
    const other = others.get(file) ?? Buffer.of();
    if (isEquivalent(judged.row, bytes, other)) return [];
    if (judged.row.observed) return [variationFinding(file, bytes, other)];
    const { line, ...places } = differencesBetween(bytes, other);
    const message = `differs at line ${line} in a second execution with a different directory, time zone, locale and listing order`;
    const digests = { accepted: sha256(bytes), actual: sha256(other) };
    return [{ ...finding("process", file, message), ...places, ...digests }];
  });
  if (first.exitCode !== second.exitCode) {
    const message = `exited with code ${first.exitCode}, but with ${second.exitCode} in the second execution`;
    findings.push(finding("exit", judged.row.command[0], message));
  }
  for (const name of second.undeclared.filter((each) => !first.undeclared.includes(each))) {
    findings.push(finding("product", name, "is undeclared (second execution only)"));
  }
  if (findings.length === 0) return judged;
  return { ...judged, verdict: "fail", findings: [...judged.findings, ...findings] };
}

function variationFinding(file: string, first: Buffer, second: Buffer): RerunFinding {
  const lines = [
    "differs in a second execution with a different time zone and locale:",
    ...differingLines(first, second),
    variationRemedy,
  ];
  return finding("product", file, lines.join("\n    "));
}

function digestOf(content: Content | undefined): { readonly sha256: string } | undefined {
  return content === undefined ? undefined : { sha256: digestOfContent(content) };
}

export function finding(part: RerunFinding["part"], name: string, message: string): RerunFinding {
  return { part, name, message, differences: [], differing: 0 };
}

function faultsOf(run: Run, execution: Execution): readonly RerunFinding[] {
  const faults: RerunFinding[] = [];
  const { exitCode } = execution;
  if (exitCode !== run.exitCode) {
    const last = execution.stderr.toString("utf8").trim();
    faults.push(
      finding(
        "exit",
        run.command[0],
        `exited with code ${exitCode}, expected ${run.exitCode}${last === "" ? "" : `:\n${last}`}`,
      ),
    );
  }
  for (const { name } of run.products) {
    if (!execution.products.has(name)) {
      faults.push(finding("product", name, "is declared, but was not written"));
    }
  }
  for (const name of execution.undeclared) {
    faults.push(finding("product", name, "was written, but is not declared"));
  }
  if (!run.observed && execution.stderr.includes("ERR_ACCESS_DENIED")) {
    const message = deniedFeature(execution.stderr.toString()) ?? "accessed an undeclared input";
    faults.push(finding("process", run.command[0], message));
  }
  return faults;
}

type Digested = {
  readonly name: string;
  readonly digest?: { readonly sha256: string } | undefined;
};

function changed(
  part: "material" | "product" | "byproduct",
  accepted: readonly Digested[],
  actual: readonly Digested[],
): readonly RerunFinding[] {
  return accepted.flatMap((before, index) => {
    const after = actual[index];
    if (before.digest?.sha256 === after?.digest?.sha256) return [];
    const message = part === "material" ? "differs from the accepted version" : "changed";
    // Findings reach logs and annotations, which may be public.
    if (part === "material" && isPrivate(before)) return [finding(part, before.name, message)];
    return [
      {
        ...finding(part, before.name, message),
        ...(before.digest === undefined ? {} : { accepted: before.digest.sha256 }),
        ...(after?.digest === undefined ? {} : { actual: after.digest.sha256 }),
      },
    ];
  });
}

function isPrivate({ name, publish, from }: Run["materials"][number]): boolean {
  if (publish === undefined && from !== undefined) return false;
  return publish === undefined ? gitIgnored([name], root).has(name) : publish === "name";
}

/** Returns a finding for each output that differs from its accepted file. */
async function changedOutputs(
  run: Run,
  row: Run,
  execution: Execution,
): Promise<readonly RerunFinding[]> {
  const found = [
    ...changed("product", run.products, row.products),
    ...changed("byproduct", run.byproducts, row.byproducts),
  ];
  return Promise.all(
    found.map(async (each) => {
      const file = each.part === "product" ? each.name : `${each.name}.txt`;
      const bytes = filesOf(execution).get(file);
      if (bytes === undefined) return each;
      const message = lineEndingChange(bytes, each.accepted) ?? each.message;
      return { ...each, message, ...(await explain(run, file, bytes)) };
    }),
  );
}

/** Returns the places where an output differs from the accepted file, with the accepted line. */
async function explain(run: Run, file: string, bytes: Buffer): Promise<Partial<RerunFinding>> {
  const path = acceptedPath(run, file);
  const accepted = await readAccepted(run, file);
  if (accepted === undefined) {
    return file.endsWith(".txt") ? {} : { message: `changed, and ${path} is missing` };
  }
  const { line, ...places } = differencesBetween(accepted, bytes);
  return { source: { path, line }, ...places };
}
