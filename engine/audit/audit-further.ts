import { rm } from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { temporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import {
  decodeManifest,
  isInexact,
  type Manifest,
  type Run,
} from "@receipts/formats/engine/manifest.ts";
import { isWithheld } from "../privacy/withheld-inputs.ts";
import { Unavailable } from "../runs/requirements.ts";
import { inParallel } from "../runs/rerun-all.ts";
import { longestFirst } from "../runs/selection.ts";
import { type Provided, programsOf } from "../runs/starting/provided.ts";
import { toolChanges } from "../runs/tools.ts";
import { problem } from "./published-copy.ts";
import { rerunPublished } from "./rerun-published.ts";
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
  const { digests, rerun } = options;
  const report = await auditSigned(place, digests, options.signatures);
  if (report.manifest === null) return report;
  const manifest = await readableManifest(place);
  if ("kind" in manifest) {
    const problems = [...report.problems, manifest];
    return { ...report, problems, status: statusOf(problems) };
  }
  const scratch = temporaryDirectory(path.join(os.tmpdir(), "receipts-audit-"));
  try {
    const { found, lacking } = await auditRuns({ place, manifest, scratch }, options);
    const problems = [...report.problems, ...found];
    const done: readonly Gap[] = [
      ...options.checks.map(({ gap }) => gap),
      ...(rerun ? (["rerun"] as const) : []),
    ];
    const notChecked = report.notChecked.filter(({ gap }) => !done.includes(gap));
    notChecked.push(...lacking);
    return { ...report, problems, notChecked, status: statusOf(problems) };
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

/** Runs the project's checks and the optional rerun for each row, in separate folders. */
async function auditRuns(
  { place, manifest: { runs }, scratch }: Copy,
  { rerun, tell, provided, checks }: FurtherOptions,
): Promise<{ readonly found: readonly Problem[]; readonly lacking: readonly NotChecked[] }> {
  const programs = await programsOf(rerun ? runs : [], provided);
  const found: Problem[] = [];
  const lacking: NotChecked[] = [];
  const requirements = provided.requirements();
  await inParallel(longestFirst(runs), async (run) => {
    for (const { gap, check } of checks) {
      found.push(...(await check(place, run, path.join(scratch, gap, run.id))));
    }
    if (!rerun) return;
    const folder = path.join(scratch, "sources", run.id);
    try {
      const program = programs.of(run);
      const differing = await rerunPublished(place, run, { program, folder, requirements });
      found.push(...differing.map((each) => withToolChanges(each, run)));
      const agreement = isInexact(run) ? "close   " : "same    ";
      const outcome = differing.length === 0 ? agreement : "NOT SAME";
      tell(`${run.materials.some(isWithheld) ? "withheld" : outcome} ${run.id}`);
    } catch (error) {
      if (!(error instanceof Unavailable)) throw error;
      const sentence = `Whether ${run.id} reproduces: ${error.message}.`;
      lacking.push({ gap: "rerun", sentence });
    }
  }).finally(requirements.close);
  return { found: found.sort(byName), lacking };
}

/** Names the tools whose version differs from the recorded one, as a possible cause of another result. */
function withToolChanges(found: Problem, run: Run): Problem {
  if (found.kind !== "other result") return found;
  const notes = toolChanges(run).map((change) => `The rerun used ${change}.`);
  return { ...found, sentence: [found.sentence, ...notes].join(" ") };
}
