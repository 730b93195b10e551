import { rm } from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import {
  decodeManifest,
  isWithheld,
  type Manifest,
  type Run,
} from "@receipts/formats/engine/manifest.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { listNamedTools } from "../presentation/tool-archives.ts";
import { runInDependencyOrder } from "../runs/inputs/run-graph.ts";
import { sortLongestFirst } from "../runs/manifest/selection.ts";
import { loadPrograms, type ProgramSet, type RunProvider } from "../runs/programs/provider.ts";
import { findToolChanges } from "../runs/programs/tools.ts";
import { type Requirements, UnavailableError } from "../runs/requirements.ts";
import { createProblem } from "./published-copy.ts";
import { describePublishedTools } from "./published-tools.ts";
import { compareWithRebuild } from "./rebuild/compare-rebuild.ts";
import { rememberDigests } from "./rebuild/digested-copy.ts";
import { openRebuild } from "./rebuild/rebuild.ts";
import {
  findUnpublishedRequirement,
  type PublishedRerun,
  rerunPublished,
  withoutUnpublishedLibraries,
} from "./rerun-published.ts";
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
import { openSite } from "./standalone/site.ts";

const partialAdvice = "To accept a partial rerun, pass --allow-partial.";

/** A project's own check of its results, beyond their bytes. */
export type ResultCheck = {
  /** The entry under "Not checked" that this check removes from the report. */
  readonly gap: Gap;
  /** Checks the published results of one run. `directory` is scratch space. */
  readonly check: (copy: PublishedCopy, run: Run, directory: string) => Promise<readonly Problem[]>;
};

export type ExtendedAuditOptions = {
  readonly provider: RunProvider;
  readonly checks: readonly ResultCheck[];
  /** Executes every run again on the published inputs. */
  readonly rerun: boolean;
  /** Runs that cannot be repeated are only listed, and do not make the audit incomplete. */
  readonly allowPartial?: boolean;
  /** A directory with the reviewer's build of the site, which the copy must match. */
  readonly against?: string | undefined;
  /** Linked addresses at which the reviewer expects something that is not part of the site. */
  readonly allowedLinks?: readonly string[];
  readonly digests: TrustedDigests;
  /** The required signer. If undefined, no signature is verified. */
  readonly signatures: SignatureOptions | undefined;
  /** Receives a line for each finished run. */
  readonly log: (line: string) => void;
};

/** Audits a copy as `audit.mjs` does, with the project's own checks and, on request, signatures, a rerun and a rebuild. */
export async function runExtendedAudit(
  start: PublishedCopy,
  options: ExtendedAuditOptions,
): Promise<AuditReport> {
  if (options.against === undefined) return auditCopy(await openSite(start), options);
  const rebuild = await openRebuild(options.against);
  const copy = rememberDigests(await openSite(start));
  const report = await auditCopy(copy, options);
  return report.manifest === null
    ? report
    : compareWithRebuild(copy, rebuild, report, options.allowedLinks ?? []);
}

async function auditCopy(copy: PublishedCopy, options: ExtendedAuditOptions): Promise<AuditReport> {
  const { digests, rerun, allowPartial = false } = options;
  const signed = await auditSigned(copy, digests, options.signatures);
  const report = rerun ? { ...signed, reran: 0, reproduced: 0 } : signed;
  if (report.manifest === null) return report;
  const manifest = await readPublishedManifest(copy);
  if ("kind" in manifest) {
    const problems = [...report.problems, manifest];
    return { ...report, problems, status: statusOf(problems) };
  }
  const scratch = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-audit-"));
  try {
    const findings = await auditRuns({ copy, manifest, scratch }, options);
    const isAllRecorded = manifest.runs.length > 0 && manifest.runs.every((run) => run.recorded);
    const shortfall =
      rerun && !allowPartial && !isAllRecorded ? findRerunShortfall(findings, report) : [];
    const problems = [
      ...report.problems,
      ...findings.checked,
      ...[...findings.problems, ...shortfall].map((each) => ({
        ...each,
        level: "reruns" as const,
      })),
    ];
    const verified = options.checks.map(({ gap }) => gap);
    const closedGaps: readonly Gap[] = [...verified, ...(rerun ? (["rerun"] as const) : [])];
    const notChecked = report.notChecked.filter(({ gap }) => !closedGaps.includes(gap));
    notChecked.push(...findings.notChecked);
    return {
      ...report,
      ...(rerun && { reran: findings.reran, reproduced: findings.reproduced }),
      ...(verified.length > 0 && findings.checked.length === 0 && { verified }),
      problems,
      notChecked,
      status: statusOf(problems),
    };
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Audits with the published program, and checks who signed the copy where a signature is required. */
async function auditSigned(
  copy: PublishedCopy,
  digests: TrustedDigests,
  signatureOptions: SignatureOptions | undefined,
): Promise<AuditReport> {
  const report = await audit(copy, digests);
  // A host that sends a web page for the manifest does so for the signatures too.
  const isUnreachable = report.problems.some(({ kind }) => kind === "web page");
  if (signatureOptions === undefined || isUnreachable) return report;
  const { problems: signatureProblems, signatures } = await checkSignatures(copy, signatureOptions);
  const problems = [...report.problems, ...signatureProblems].sort(byName);
  const closedGaps: readonly Gap[] = ["signature", "origin", "pages not held"];
  return {
    ...report,
    trusted: signatureProblems.length > 0 ? report.trusted : "every file",
    problems,
    signatures: [...signatures],
    notChecked: report.notChecked.filter(
      ({ gap }) => signatureProblems.length > 0 || !closedGaps.includes(gap),
    ),
    status: statusOf(problems),
  };
}

/** Returns the manifest of a copy, or the problem with reading it. */
async function readPublishedManifest(copy: PublishedCopy): Promise<Manifest | Problem> {
  const problems: Problem[] = [];
  const bytes = await readOrReport(copy, manifestName, { problems });
  if (bytes === undefined) {
    return problems[0] ?? createProblem("missing", manifestName, `${manifestName} is missing.`);
  }
  try {
    return decodeManifest(new TextDecoder().decode(bytes));
  } catch (error) {
    const reason = getErrorMessage(error);
    const message = `${manifestName} cannot be used: ${reason}. Further checks and reruns were skipped.`;
    return createProblem("could not check", manifestName, message);
  }
}

function byName(left: Problem, right: Problem): number {
  return left.name < right.name ? -1 : Number(left.name > right.name);
}

type AuditedCopy = {
  readonly copy: PublishedCopy;
  readonly manifest: Manifest;
  readonly scratch: string;
};

/** The findings of the rerun, for one run or for all. */
type RunFindings = {
  readonly problems: readonly Problem[];
  readonly notChecked: readonly NotChecked[];
  /** The number of runs that were executed. */
  readonly reran: number;
  /** The number of runs whose outputs matched. */
  readonly reproduced: number;
  /** The number of runs that this machine could not execute, although another might. */
  readonly unavailable: number;
};

const noFindings: RunFindings = {
  problems: [],
  notChecked: [],
  reran: 0,
  reproduced: 0,
  unavailable: 0,
};

/** Runs the project's checks and the optional rerun for each run, in separate directories. */
async function auditRuns(
  audited: AuditedCopy,
  options: ExtendedAuditOptions,
): Promise<RunFindings & { readonly checked: readonly Problem[] }> {
  const { copy, manifest, scratch } = audited;
  const { rerun, provider, checks } = options;
  const programs = await loadPrograms(
    manifest.runs.filter(({ recorded }) => rerun && !recorded),
    provider,
  );
  const requirements = provider.requirements();
  const checked: Problem[] = [];
  const reruns = new Map<Run, RunFindings>();
  // Each run reads the published outputs of the others, so they are independent.
  const graph = { getProducers: () => [] };
  await runInDependencyOrder(sortLongestFirst(manifest.runs), graph, async (run) => {
    for (const { gap, check } of checks) {
      checked.push(
        ...(await check(copy, run, path.join(scratch, gap, encodeURIComponent(run.id)))),
      );
    }
    if (rerun)
      reruns.set(run, await auditRerun(run, { ...audited, programs, requirements }, options));
  }).finally(requirements.close);
  const all = manifest.runs.flatMap((run) => reruns.get(run) ?? []);
  return {
    checked: checked.sort(byName),
    problems: all.flatMap(({ problems }) => problems).sort(byName),
    notChecked: all.flatMap(({ notChecked }) => notChecked),
    reran: all.reduce((sum, { reran }) => sum + reran, 0),
    reproduced: all.reduce((sum, { reproduced }) => sum + reproduced, 0),
    unavailable: all.reduce((sum, { unavailable }) => sum + unavailable, 0),
  };
}

type RerunContext = AuditedCopy & {
  readonly programs: ProgramSet;
  readonly requirements: Requirements;
};

async function auditRerun(
  run: Run,
  context: RerunContext,
  { log, allowPartial = false }: ExtendedAuditOptions,
): Promise<RunFindings> {
  if (run.recorded) {
    log(`recorded   ${run.id}`);
    // "Not checked" lists recorded runs in every audit.
    return noFindings;
  }
  const withheld = run.materials.filter(isWithheld).map(({ name }) => name);
  if (withheld.length > 0) {
    log(`withheld   ${run.id}`);
    // "Not checked" lists withheld inputs in every audit.
    if (allowPartial) return noFindings;
    const message = `${run.id} was not rerun: the publisher withheld ${withheld.join(", ")}. ${partialAdvice} The publisher can include a file with \`receipts accept --publish FILE\`.`;
    const problem = { ...createProblem("could not check", run.id, message), run: run.id };
    return { ...noFindings, problems: [problem] };
  }
  const unpublished = findUnpublishedRequirement(run);
  try {
    if (unpublished !== undefined)
      return await auditWithoutLibraries(run, unpublished, context, log);
    return reportRerun(run, await rerunInScratch(run, context), log);
  } catch (error) {
    if (!(error instanceof UnavailableError)) throw error;
    return { ...skip(run, error.message.replace(/\.$/, "")), unavailable: 1 };
  }
}

/** Tries a run that has an unpublished requirement. `unpublished` is the reason for skipping it. */
async function auditWithoutLibraries(
  run: Run,
  unpublished: string,
  context: RerunContext,
  log: ExtendedAuditOptions["log"],
): Promise<RunFindings> {
  const reduced = withoutUnpublishedLibraries(run);
  if (reduced === undefined) return skip(run, unpublished);
  const tools = await describePublishedTools(context.copy, run);
  const result = await rerunInScratch(reduced, context).catch((error: unknown) => {
    // Otherwise, the missing libraries or tools may be the cause.
    if (tools?.areInstalled) throw error;
    return getErrorMessage(error).replace(/\.$/, "");
  });
  const reason = tools?.reason ?? unpublished;
  if (typeof result === "string")
    return { ...skip(run, `${reason}. The rerun stopped: ${result}`), unavailable: 1 };
  if (result.problems.length === 0) return reportRerun(run, result, log);
  const skipped = skip(run, reason);
  // An error of yichus or evenly may be its verdict on the published inputs, so it never excuses the run.
  const hasUsedTool = tools?.areInstalled || listNamedTools(run).includes(run.command[0]);
  if (!result.isExecuted) return { ...skipped, unavailable: 1 };
  // The run's own check may have stopped it, and only its error can tell that from a missing library.
  if (result.stop !== undefined && !hasUsedTool)
    return { ...skip(run, `${reason}. It ${result.stop}`), unavailable: 1 };
  const problems = result.problems.map((each) => toUnconfirmed(withToolChanges(each, run), run));
  return { ...reportRerun(run, { ...result, problems }, log), notChecked: skipped.notChecked };
}

function skip({ id }: Run, reason: string): RunFindings {
  const sentence = `Whether ${id} reproduces: ${reason}.`;
  return { ...noFindings, notChecked: [{ gap: "rerun", run: id, sentence }] };
}

/** Another result without a run's libraries does not prove the published one wrong, but must not pass either. */
function toUnconfirmed(problem: Problem, { id }: Run): Problem {
  if (problem.kind !== "other result") return problem;
  const advice =
    "The rerun lacked the project's libraries, which may be the cause. To decide, build the site with them, and pass --against DIR instead of --rerun.";
  return {
    ...createProblem("could not check", problem.name, `${problem.sentence} ${advice}`),
    run: id,
  };
}

async function rerunInScratch(run: Run, { copy, scratch, programs, requirements }: RerunContext) {
  // Encoding keeps the directory of `a/b` out of that of `a`.
  const directory = path.join(scratch, "sources", encodeURIComponent(run.id));
  return rerunPublished(copy, run, { program: programs.get(run), directory, requirements });
}

function reportRerun(
  run: Run,
  { isExecuted, problems, isClose = false }: PublishedRerun,
  log: ExtendedAuditOptions["log"],
): RunFindings {
  const note = isClose && problems.length === 0 ? " (not byte for byte)" : "";
  log(`${formatOutcome(problems).padEnd(10)} ${run.id}${note}`);
  return {
    ...noFindings,
    problems: problems.map((each) => withToolChanges(each, run)),
    reran: Number(isExecuted),
    reproduced: Number(isExecuted && problems.length === 0),
  };
}

function formatOutcome(problems: readonly Problem[]): string {
  if (problems.length === 0) return "reproduced";
  return statusOf(problems) === 1 ? "DIFFERENT" : "unknown";
}

/** Returns the problem that makes a rerun incomplete: this machine skipped runs, or nothing was executed. */
function findRerunShortfall(
  { reran, unavailable }: RunFindings,
  { hasPrograms }: AuditReport,
): readonly Problem[] {
  if (unavailable === 0 && reran > 0) return [];
  const advice = hasPrograms
    ? `The command on the site's audit page provides the site's own programs. Install anything else that "Not checked" names.`
    : 'Install what "Not checked" names.';
  const cause =
    unavailable === 0
      ? "No run could be repeated from this copy."
      : `This machine lacks a program, a library or another requirement of ${formatCount(unavailable, "run")}. ${advice}`;
  return [createProblem("could not check", "--rerun", `${cause} ${partialAdvice}`)];
}

/** Names the tools whose version differs from the recorded one, as a possible cause of another result. */
function withToolChanges(signatureProblems: Problem, run: Run): Problem {
  if (signatureProblems.kind !== "other result") return signatureProblems;
  const notes = findToolChanges(run).map((change) => `The rerun used ${change}.`);
  return { ...signatureProblems, sentence: [signatureProblems.sentence, ...notes].join(" ") };
}
