import { rm } from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import {
  decodeManifest,
  isInexact,
  type Manifest,
  type Run,
} from "@receipts/formats/engine/manifest.ts";
import { isWithheld } from "../privacy/withheld-inputs.ts";
import { type Requirements, Unavailable } from "../runs/requirements.ts";
import { inParallel } from "../runs/rerun-all.ts";
import { longestFirst } from "../runs/selection.ts";
import { type Programs, type Provided, programsOf } from "../runs/starting/provided.ts";
import { toolChanges } from "../runs/tools.ts";
import { problem } from "./published-copy.ts";
import { findUnpublishedRequirement, rerunPublished } from "./rerun-published.ts";
import { checkSignatures, type SignatureOptions } from "./signatures.ts";
import { readOrReport } from "./standalone/copy.ts";
import {
  type AuditReport,
  audit,
  type Gap,
  manifestName,
  type NotChecked,
  type Problem,
  type PublishedCopy,
  statusOf,
  type TrustedDigests,
} from "./standalone/index.ts";

const partialAdvice = "To accept a partial rerun, pass --allow-partial.";

/** What a project can check of its own results beyond their bytes. */
export type ResultCheck = {
  /** The entry under "Not checked" that this check removes from the report. */
  readonly gap: Gap;
  /** Checks the published results of one run. `folder` is scratch space. */
  readonly check: (place: PublishedCopy, run: Run, folder: string) => Promise<readonly Problem[]>;
};

export type FurtherOptions = {
  readonly provided: Provided;
  readonly checks: readonly ResultCheck[];
  /** Run every row again over the sources that the copy publishes. */
  readonly rerun: boolean;
  /** Runs that cannot be repeated are only listed, and do not make the audit incomplete. */
  readonly allowPartial?: boolean;
  readonly digests: TrustedDigests;
  /** Whose signature the copy must bear; none is verified when left out. */
  readonly signatures: SignatureOptions | undefined;
  /** Called with a line as each row ends. */
  readonly tell: (line: string) => void;
};

/**
 * Audits a published copy as `audit.mjs` does, then adds the project's own checks and, on request,
 * signatures and a rerun.
 */
export async function auditFurther(
  place: PublishedCopy,
  options: FurtherOptions,
): Promise<AuditReport> {
  const { digests, rerun, allowPartial = false } = options;
  const signed = await auditSigned(place, digests, options.signatures);
  const report = rerun ? { ...signed, reran: 0 } : signed;
  if (report.manifest === null) return report;
  const manifest = await readableManifest(place);
  if ("kind" in manifest) {
    const problems = [...report.problems, manifest];
    return { ...report, problems, status: statusOf(problems) };
  }
  const scratch = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-audit-"));
  try {
    const findings = await auditRuns({ place, manifest, scratch }, options);
    const shortfall = rerun && !allowPartial ? findRerunShortfall(findings) : [];
    const problems = [...report.problems, ...findings.problems, ...shortfall];
    const done: readonly Gap[] = [
      ...options.checks.map(({ gap }) => gap),
      ...(rerun ? (["rerun"] as const) : []),
    ];
    const notChecked = report.notChecked.filter(({ gap }) => !done.includes(gap));
    notChecked.push(...findings.notChecked);
    const count = rerun ? { reran: findings.reran } : {};
    return { ...report, ...count, problems, notChecked, status: statusOf(problems) };
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Audits with the published program, and checks who signed the copy where a signature is required. */
async function auditSigned(
  place: PublishedCopy,
  digests: TrustedDigests,
  asked: SignatureOptions | undefined,
): Promise<AuditReport> {
  const report = await audit(place, digests);
  if (asked === undefined) return report;
  const { found, signatures } = await checkSignatures(place, asked);
  const problems = [...report.problems, ...found].sort(byName);
  const done: readonly Gap[] = ["signature", "origin", "pages not held"];
  return {
    ...report,
    trusted: found.length > 0 ? report.trusted : "every file",
    problems,
    signatures: [...signatures],
    notChecked: report.notChecked.filter(({ gap }) => found.length > 0 || !done.includes(gap)),
    status: statusOf(problems),
  };
}

/** Returns the manifest of a copy, or the problem with reading it. */
async function readableManifest(place: PublishedCopy): Promise<Manifest | Problem> {
  const problems: Problem[] = [];
  const bytes = await readOrReport(place, manifestName, { problems });
  if (bytes === undefined) {
    return problems[0] ?? problem("missing", manifestName, `${manifestName} is missing.`);
  }
  try {
    return decodeManifest(new TextDecoder().decode(bytes));
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const sentence = `${manifestName} cannot be used: ${reason}. Further checks and reruns were skipped.`;
    return problem("could not check", manifestName, sentence);
  }
}

function byName(left: Problem, right: Problem): number {
  if (left.name === right.name) return 0;
  return left.name < right.name ? -1 : 1;
}

type Copy = {
  readonly place: PublishedCopy;
  readonly manifest: Manifest;
  readonly scratch: string;
};

/** The findings of the checks and the rerun, for one run or for all. */
type RunFindings = {
  readonly problems: readonly Problem[];
  readonly notChecked: readonly NotChecked[];
  /** The number of runs that were executed. */
  readonly reran: number;
  /** The number of runs that this machine could not execute, although another might. */
  readonly unavailable: number;
};

const noFindings: RunFindings = { problems: [], notChecked: [], reran: 0, unavailable: 0 };

/** Runs the project's checks and the optional rerun for each run, in separate directories. */
async function auditRuns(copy: Copy, options: FurtherOptions): Promise<RunFindings> {
  const { place, manifest, scratch } = copy;
  const { rerun, provided, checks } = options;
  const programs = await programsOf(rerun ? manifest.runs : [], provided);
  const requirements = provided.requirements();
  const checked: Problem[] = [];
  const reruns = new Map<Run, RunFindings>();
  await inParallel(longestFirst(manifest.runs), async (run) => {
    for (const { gap, check } of checks) {
      checked.push(...(await check(place, run, path.join(scratch, gap, run.id))));
    }
    if (rerun) reruns.set(run, await rerunOne(run, { ...copy, programs, requirements }, options));
  }).finally(requirements.close);
  const all = manifest.runs.flatMap((run) => reruns.get(run) ?? []);
  return {
    problems: [...checked, ...all.flatMap(({ problems }) => problems)].sort(byName),
    notChecked: all.flatMap(({ notChecked }) => notChecked),
    reran: all.reduce((sum, { reran }) => sum + reran, 0),
    unavailable: all.reduce((sum, { unavailable }) => sum + unavailable, 0),
  };
}

type RerunContext = Copy & { readonly programs: Programs; readonly requirements: Requirements };

async function rerunOne(
  run: Run,
  { place, scratch, programs, requirements }: RerunContext,
  { tell, allowPartial = false }: FurtherOptions,
): Promise<RunFindings> {
  const skip = (reason: string): RunFindings => ({
    ...noFindings,
    notChecked: [{ gap: "rerun", sentence: `Whether ${run.id} reproduces: ${reason}.` }],
  });
  const withheld = run.materials.filter(isWithheld).map(({ name }) => name);
  if (withheld.length > 0) {
    tell(`withheld ${run.id}`);
    // "Not checked" lists withheld inputs in every audit.
    if (allowPartial) return noFindings;
    const sentence = `${run.id} was not rerun: the publisher withheld ${withheld.join(", ")}. ${partialAdvice}`;
    return { ...noFindings, problems: [problem("could not check", run.id, sentence)] };
  }
  const unpublished = findUnpublishedRequirement(run);
  if (unpublished !== undefined) return skip(unpublished);
  try {
    const folder = path.join(scratch, "sources", run.id);
    const means = { program: programs.of(run), folder, requirements };
    const { isExecuted, problems } = await rerunPublished(place, run, means);
    tell(`${formatOutcome(run, problems).padEnd(8)} ${run.id}`);
    return {
      ...noFindings,
      problems: problems.map((each) => withToolChanges(each, run)),
      reran: Number(isExecuted),
    };
  } catch (error) {
    if (!(error instanceof Unavailable)) throw error;
    return { ...skip(error.message.replace(/\.$/, "")), unavailable: 1 };
  }
}

function formatOutcome(run: Run, problems: readonly Problem[]): string {
  if (problems.length === 0) return isInexact(run) ? "close" : "same";
  return statusOf(problems) === 1 ? "NOT SAME" : "unknown";
}

/** Returns the problem that makes a rerun incomplete: this machine skipped runs, or nothing was executed. */
function findRerunShortfall({ reran, unavailable }: RunFindings): readonly Problem[] {
  if (unavailable === 0 && reran > 0) return [];
  const cause =
    unavailable === 0
      ? "No run could be repeated from this copy."
      : `This machine lacks a program or another requirement of ${unavailable} ${unavailable === 1 ? "run" : "runs"}. Install what "Not checked" names.`;
  return [problem("could not check", "--rerun", `${cause} ${partialAdvice}`)];
}

/** Names the tools whose version differs from the recorded one, as a possible cause of another result. */
function withToolChanges(found: Problem, run: Run): Problem {
  if (found.kind !== "other result") return found;
  const notes = toolChanges(run).map((change) => `The rerun used ${change}.`);
  return { ...found, sentence: [found.sentence, ...notes].join(" ") };
}
