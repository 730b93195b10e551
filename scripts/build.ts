import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import * as core from "@actions/core";
import { complain, say } from "@receipts/command-line/terminal.ts";
import { encodeBuilders } from "@receipts/formats/engine/builders.ts";
import { encodeDeployDiff } from "@receipts/formats/engine/deploy-diff.ts";
import { needsPostgres } from "@receipts/formats/site/run-requirements.ts";
import { mayReuse } from "receipts";
import { inRoot } from "receipts/project.ts";
import {
  disagreements,
  NoAnswer,
  type Previous,
  publish,
  readPrevious,
  sinceDeploy,
  thisBuilder,
  withOthers,
  workflowLog,
  writeAttestInputs,
} from "receipts/publishing/index.ts";
import type { Judged } from "receipts/runs/index.ts";
import {
  canPublish,
  explanation,
  followed,
  joinShards,
  type Rerun,
  readManifest,
  reportToWorkflow,
  rerunAll,
  sandboxLines,
  tally,
  UnusableFile,
  writeAll,
} from "receipts/runs/index.ts";
import { readArguments } from "./arguments.ts";
import { allPackages } from "./pack/all-packages.ts";
import { checkSite, type SiteProblem } from "./pages/check-site.ts";
import { type KeptFiles, keepFiles } from "./pages/kept-files.ts";
import { renderUnlessUnchanged } from "./pages/last-rendering.ts";
import { madePages } from "./pages/made-pages.ts";
import { ownParts } from "./pages/own-parts.ts";
import { pageKinds } from "./pages/page-kinds.ts";
import { renderSite } from "./pages/render.ts";
import { overweight, weigh } from "./pages/weights.ts";
import { provided } from "./programs/provided.ts";
import { referencePages } from "./reference/reference-pages.ts";
import { withheldInputsProblem } from "./require-git.ts";
import { findOrInstallPostgres } from "./servers/install-postgres.ts";
import { takeHomeDigests, takeHomeFiles } from "./take-home/files.ts";

const usage = `npm run build [-- --out DIR] [-- --all] [-- --twice] [-- --evidence]

Executes the runs whose inputs, program or tools changed since the last build (in CI, every run) and
compares their outputs with the accepted results. Then renders the site into dist/, together with the raw
outputs, sources, schemas, manifest, checksums and audit.mjs.

Nothing is rendered unless every run is good or unavailable. A run is unavailable when this machine lacks
something that it requires; its pages then say that it did not run. The build also fails on a broken link,
anchor or asset, a duplicate id, or a run that no page shows.

  --out DIR          output directory (default dist)
  --all              execute and render everything, even if unchanged, as a deploy does
  --twice            execute each run twice, in the default and in a varied environment
  --elsewhere        execute each run only in the varied environment; a run that differs from its accepted
                     result is then executed in both, to find the cause
  --previous URL|DIR the previous deploy: continue its history, list the changes in diff.json, and keep
                     its scripts and styles for readers with an old page open (30 days, 40 MB)
  --joined DIR       use the outputs of npm run rerun -- --shard I/N --save instead of executing; each
                     run must appear exactly once, and is compared again
  --builder FILE     verdicts from another machine, published in builders.json; repeatable
  --evidence         check the pages with axe in a browser and publish the report as
                     evidence/accessibility.json; a violation fails the build

Environment:
  RECEIPTS_BASE        base path of the site (default /); robots.txt is written only for /
  RECEIPTS_SITE        origin of the site, for absolute links
  RECEIPTS_REPOSITORY  URL of the source repository, linked from every page; detected in GitHub Actions
  RECEIPTS_DEPLOY      set to 1 when publishing: an unavailable run then fails the build

Exit codes: 0 built; 1 a run is not good, or the site check failed; 2 could not run.`;

/** The path that the site is served under, as Astro reads it. */
const base = (process.env["RECEIPTS_BASE"] ?? "/").replace(/\/*$/, "/");
/** A workflow shows ten annotations a step; the log has them all. */
const annotationsMax = 9;

const { values } = readArguments("build", {
  options: {
    out: { type: "string", default: "dist" },
    all: { type: "boolean", default: false },
    twice: { type: "boolean", default: false },
    elsewhere: { type: "boolean", default: false },
    previous: { type: "string" },
    joined: { type: "string" },
    builder: { type: "string", multiple: true, default: [] },
    evidence: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});

if (values.help) say(usage);
else process.exitCode = await orUnreadable(() => build(values));

type Options = {
  readonly out: string;
  readonly all: boolean;
  readonly twice: boolean;
  readonly elsewhere: boolean;
  readonly evidence: boolean;
  readonly previous?: string;
  readonly joined?: string;
  readonly builder: readonly string[];
};

async function orUnreadable(work: () => Promise<number>): Promise<number> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof UnusableFile || error instanceof NoAnswer)) throw error;
    complain(`build: ${error.message}`);
    return 2;
  }
}

function requirePublicInputs(runs: readonly Judged["row"][]): void {
  const problem = withheldInputsProblem(runs, inRoot());
  if (problem !== undefined) throw new UnusableFile(problem);
}

/** Runs, compares, renders, publishes: the whole path. Returns the exit status. */
async function build(options: Options): Promise<number> {
  const { out, all, twice, elsewhere, evidence, joined } = options;
  const reuse = !all && !twice && !elsewhere && joined === undefined && mayReuse(process.env);
  const startedOn = new Date();
  const previous =
    options.previous === undefined
      ? undefined
      : await readPrevious(options.previous, { tell: (said) => warn("Earlier deploys", said) });
  const { manifest } = await readManifest();
  requirePublicInputs(manifest.runs);
  if (joined === undefined) await installRequirements(manifest.runs);
  const { started: onStarted, judged: onJudged } = followed(
    manifest.runs.map(({ id }) => id),
    say,
  );
  const rerun = await (joined === undefined
    ? rerunAll({ provided, only: () => true, twice, elsewhere, reuse, onStarted, onJudged })
    : takenFrom(joined, onJudged));
  await reportToWorkflow(rerun.judged);
  const failed = rerun.judged.filter(({ verdict }) => !["good", "unavailable"].includes(verdict));
  for (const judged of failed) say(`\n${explanation(judged)}`);
  if (!canPublish(rerun.judged) || !rerun.sameText) {
    if (failed.length === 0) {
      say("\ndeploy-manifest.json is not in canonical form. Run `npm run accept` to rewrite it.");
    }
    reportNotRerun(rerun);
    say(`\n${tally(rerun.judged)}: nothing was rendered.`);
    return 1;
  }
  const since = await sinceDeploy(previous, rerun);
  const builders = await withOthers(thisBuilder(rerun), options.builder);
  for (const sentence of disagreements(builders)) warn("Another builder", sentence);
  const packages = await allPackages();
  const takeHome = await takeHomeFiles(rerun, packages);
  await writeForPages({
    "diff.json": encodeDeployDiff(since.diff),
    "builders.json": encodeBuilders(builders),
    "reference.json": JSON.stringify(await referencePages(packages)),
    "take-home.json": JSON.stringify(takeHomeDigests(takeHome)),
  });
  const folder = path.resolve(inRoot(), out);
  const render = () => renderSite(out);
  const rendered = await (reuse
    ? renderUnlessUnchanged({ root: inRoot(), out: folder, environment: process.env, render })
    : render());
  if (rendered !== 0) return rendered;
  const violations = (evidence ? await writeEvidence(folder) : 0) + (await writeWeights(folder));
  const kept = await filesKept(previous, folder);
  const { files, bytes } = await publish(out, rerun, {
    startedOn,
    since,
    builders,
    kept,
    own: await ownParts(takeHome, packages),
  });
  await writeAttestInputs(folder, rerun, workflowLog());
  const problems = checkSite(folder, base, rerun.after.runs);
  for (const { file, sentence } of problems) complain(`${out}/${file} ${sentence}`);
  annotate(problems);
  reportNotRerun(rerun);
  say(["", tally(rerun.judged), ...sandboxLines(rerun.executions)].join("\n"));
  if (problems.length + violations > 0) {
    complain(`build: the site check failed. Problems found: ${problems.length + violations}.`);
    return 1;
  }
  say(
    `${files} files, ${Math.round(bytes / 1024)} kB in ${out}/. Preview it with: npm run preview`,
  );
  return 0;
}

async function installRequirements(runs: readonly Judged["row"][]): Promise<void> {
  if (runs.some(needsPostgres)) await findOrInstallPostgres();
}

/** Lists the runs that this machine could not execute, with each reason once. */
function reportNotRerun({ judged, unavailable }: Rerun): void {
  const ids = judged.filter(({ verdict }) => verdict === "unavailable").map(({ row }) => row.id);
  for (const [reason, group] of Map.groupBy(ids, (id) => unavailable.get(id)?.reason)) {
    say(`\nNot rerun; the pages show the accepted results:\n  ${group.join("\n  ")}\n${reason}`);
  }
}

/** Joins the shards of other machines, compares their results again and writes `artifacts/`. */
async function takenFrom(folder: string, onJudged: (judged: Judged) => void): Promise<Rerun> {
  const rerun = await joinShards(folder, onJudged);
  await writeAll(rerun);
  return rerun;
}

/** Reports a problem that does not stop the build. */
function warn(title: string, sentence: string): void {
  if (process.env["GITHUB_ACTIONS"] === "true") core.warning(sentence, { title });
  else complain(sentence);
}

async function filesKept(previous: Previous | undefined, folder: string): Promise<KeptFiles> {
  if (previous === undefined) return new Map();
  const tell = (sentence: string) => warn("Earlier deploys", sentence);
  return keepFiles(folder, previous.place, { now: new Date(), tell });
}

/** Writes this build's own documents where the pages read them. */
async function writeForPages(texts: Readonly<Record<string, string>>): Promise<void> {
  const folder = inRoot("build", "deploy");
  await mkdir(folder, { recursive: true });
  for (const [name, text] of Object.entries(texts)) await writeFile(path.join(folder, name), text);
}

/** Publishes what axe says of the pages, before the digests are taken. Returns what it objects to. */
async function writeEvidence(folder: string): Promise<number> {
  const { accessibilityReport } = await import("./pages/accessibility-report.ts");
  const report = await accessibilityReport(folder);
  await publishEvidence(folder, "accessibility.json", report);
  const objections = report.pages.flatMap(({ page, violations }) =>
    violations.map(({ rule, elements }) => `${page}: ${rule}: ${elements.join(" ")}`),
  );
  for (const objection of objections) complain(objection);
  return objections.length;
}

/** Publishes what one page of each kind weighs. Returns how many budgets are not kept. */
async function writeWeights(folder: string): Promise<number> {
  const kinds = madePages(folder, base).filter(({ address }) =>
    pageKinds.includes(address.slice(base.length)),
  );
  const weights = weigh(folder, base, kinds);
  await publishEvidence(folder, "weights.json", weights);
  const told = overweight(weights);
  for (const sentence of told) complain(sentence);
  return told.length;
}

async function publishEvidence(folder: string, name: string, report: object): Promise<void> {
  await mkdir(path.join(folder, "evidence"), { recursive: true });
  const target = path.join(folder, "evidence", name);
  await writeFile(target, `${JSON.stringify(report, null, 2)}\n`);
}

/** Annotates the first few problems of the built site, when running in a workflow. */
function annotate(problems: readonly SiteProblem[]): void {
  if (process.env["GITHUB_ACTIONS"] !== "true") return;
  for (const { file, sentence } of problems.slice(0, annotationsMax)) {
    core.error(`${file} ${sentence}`, { title: "Site check failed" });
  }
}
