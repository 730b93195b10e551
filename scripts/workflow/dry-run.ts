import { mkdirSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { type Context, evaluated, interpolatedAll, type Value } from "./expression.ts";
import { isWanted, runStep, type StepResult, type Surroundings } from "./steps.ts";
import { wayToRegistry } from "./way-to-registry.ts";
import { type Job, needsGitHub, readWorkflow, type Workflow } from "./workflow-file.ts";

/**
 * How a job ended. `needs GitHub` marks a job that writes there, or depends on one that does. Later
 * jobs treat `not asked for` as success.
 */
export type JobResult = "success" | "failure" | "skipped" | "needs GitHub" | "not asked for";

export type DryRun = {
  /** An empty folder for checkouts and uploaded artifacts. */
  readonly scratch: string;
  /** What stands for the live site: a folder or an address. */
  readonly live: string;
  /** Variables of the repository, such as `RECEIPTS_SHARDS`. */
  readonly variables: Readonly<Record<string, string>>;
  /** Only these jobs; all when empty. */
  readonly only: readonly string[];
  readonly tell: (line: string) => void;
};

/** The `github` context of a fictitious repository. */
const names: Readonly<Record<string, string>> = {
  "github.repository": "nobody/receipts",
  "github.repository_owner": "nobody",
  "github.event.repository.name": "receipts",
  "github.event_name": "push",
  "github.server_url": "https://github.invalid",
  "github.run_id": "0",
  "github.token": "",
};

/**
 * Runs a committed workflow locally, job by job in the file's order, each in a fresh clone. Skips jobs
 * with write permissions and those that depend on them.
 */
export function dryRun(file: string, options: DryRun): ReadonlyMap<string, JobResult> {
  const { workflow } = readWorkflow(file);
  const results = new Map<string, JobResult>();
  const handed = new Map<string, Outputs>();
  const asked = askedFor(workflow, options.only);
  for (const [name, job] of Object.entries(workflow.jobs)) {
    const context = contextOf({ options, results, handed, outputs: new Map() });
    results.set(
      name,
      resultOf(
        { name, job, env: workflow.env ?? {} },
        { options, results, handed, context, isAsked: asked(name) },
      ),
    );
    options.tell(`${file} ${name}: ${results.get(name)}`);
  }
  return results;
}

type Outputs = Readonly<Record<string, string>>;

/** Returns a test for whether a job was selected, or has outputs that a selected job needs. */
function askedFor({ jobs }: Workflow, only: readonly string[]): (name: string) => boolean {
  return (name) =>
    only.length === 0 ||
    only.includes(name) ||
    (jobs[name]?.outputs !== undefined &&
      only.some((other) => jobs[other]?.needs?.includes(name) === true));
}

type Known = {
  readonly isAsked: boolean;
  readonly options: DryRun;
  readonly results: ReadonlyMap<string, JobResult>;
  /** The outputs of finished jobs, by job name. */
  readonly handed: Map<string, Outputs>;
  readonly context: Context;
};

type Named = {
  readonly name: string;
  readonly job: Job;
  readonly env: Job["steps"][number]["env"];
};

function resultOf({ name, job, env }: Named, known: Known): JobResult {
  const { options, results, context, isAsked } = known;
  const needed = (job.needs ?? []).map((each) => results.get(each));
  if (needsGitHub(job) || needed.includes("needs GitHub")) return "needs GitHub";
  if (!isAsked) return job.if === undefined ? "not asked for" : "skipped";
  const isOk = needed.every((each) => each === "success" || each === "not asked for");
  if (!isWanted(job.if, isOk, context)) return "skipped";
  if (job.uses !== undefined) {
    const called = dryRun(path.basename(job.uses), { ...options, only: [] });
    return [...called.values()].every((each) => each === "success") ? "success" : "failure";
  }
  const matrix = Object.entries(job.strategy?.matrix ?? {})[0];
  const given = matrix?.[1] ?? [""];
  const values = typeof given === "string" ? listOf(evaluated(inner(given), context)) : given;
  const oks = values.map((value, index) =>
    runJob({ name: `${name}-${index}`, job, env }, known, {
      ...(matrix === undefined ? {} : { [`matrix.${matrix[0]}`]: value }),
      "strategy.job-index": String(index),
    }),
  );
  return oks.every(Boolean) ? "success" : "failure";
}

/** Runs the steps of a job in a fresh clone, and returns whether the job succeeded. */
function runJob(
  { name, job, env }: Named,
  { options, results, handed }: Known,
  matrix: Readonly<Record<string, string>>,
): boolean {
  const outputs = new Map<string, StepResult>();
  const context = contextOf({ options, results, handed, outputs, matrix });
  const scratch = path.join(options.scratch, `files-${name}`);
  mkdirSync(scratch, { recursive: true });
  const surroundings: Surroundings = {
    folder: path.join(options.scratch, `checkout-${name}`),
    artifacts: path.join(options.scratch, "artifacts"),
    live: options.live,
    scratch,
    context,
    environment: { ...environmentOf(env, context), RUNNER_TEMP: scratch, UNSIGNED: "1" },
    tell: options.tell,
  };
  let isOk = true;
  for (const [index, step] of job.steps.entries()) {
    if (!isWanted(step.if, isOk, context)) continue;
    const result = runStep(step, surroundings);
    outputs.set(step.id ?? String(index), result);
    if (!result.ok) options.tell(`step ${index + 1} of ${name} failed`);
    if (!result.ok && step["continue-on-error"] !== true) isOk = false;
  }

  handed.set(name.replace(/-\d+$/, ""), interpolatedAll(job.outputs, context));
  return isOk;
}

/** Returns a hosted runner's environment. Only `PATH`, `HOME` and the way to a registry come from the caller. */
function environmentOf(env: Named["env"], context: Context): Readonly<Record<string, string>> {
  return {
    ...wayToRegistry(process.env),
    PATH: process.env["PATH"] ?? "",
    HOME: os.homedir(),
    CI: "true",
    GITHUB_ACTIONS: "true",
    GITHUB_REPOSITORY: names["github.repository"] ?? "",
    GITHUB_REPOSITORY_OWNER: names["github.repository_owner"] ?? "",
    ...interpolatedAll(env, context),
  };
}

type Sources = {
  readonly options: DryRun;
  readonly results: ReadonlyMap<string, JobResult>;
  readonly handed: ReadonlyMap<string, Outputs>;
  readonly outputs: ReadonlyMap<string, StepResult>;
  readonly matrix?: Readonly<Record<string, string>>;
};

function contextOf({ options, results, handed, outputs, matrix = {} }: Sources): Context {
  return {
    lookUp(name) {
      const [kind = "", first = "", ...rest] = name.split(".");
      if (kind === "vars") return options.variables[first] ?? "";
      if (kind === "needs") return neededBy(first, rest, { results, handed });
      if (kind === "steps") return outputs.get(first)?.outputs[rest.slice(1).join(".")] ?? "";
      const value = matrix[name] ?? names[name];
      if (value === undefined) throw new Error(`${name} is not available outside GitHub`);
      return value;
    },
    call(name, [first]) {
      if (name === "always") return true;
      if (name === "cancelled") return false;
      if (name === "failure") return [...results.values()].includes("failure");
      if (name === "fromJSON") return JSON.parse(String(first));
      throw new Error(`${name}() is not available outside GitHub`);
    },
  };
}

/** Looks up `needs.JOB.result` or `needs.JOB.outputs.NAME`. */
function neededBy(
  job: string,
  [part, name = ""]: readonly string[],
  { results, handed }: Pick<Sources, "results" | "handed">,
): string {
  if (part === "outputs") return handed.get(job)?.[name] ?? "";
  const result = results.get(job) ?? "skipped";
  return result === "not asked for" ? "success" : result;
}

function inner(text: string): string {
  return text.replace(/^\$\{\{(.*)\}\}$/s, "$1").trim();
}

function listOf(value: Value): readonly string[] {
  return Array.isArray(value) ? value.map(String) : [];
}
