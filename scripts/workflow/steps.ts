import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { inRoot } from "../common/paths.ts";
import {
  type ExpressionContext,
  evaluateExpression,
  interpolate,
  interpolateValues,
  isTruthy,
} from "./expression.ts";
import { type CompositeAction, readAction, type WorkflowStep } from "./workflow-file.ts";

// Runs workflow steps locally, with stand-ins for the GitHub actions that they use.

/** The directories and environment in which a job's steps run. */
export type JobEnvironment = {
  /** The job's own checkout. */
  readonly directory: string;
  /** Contains one directory for each uploaded artifact. */
  readonly artifacts: string;
  /** The stand-in for the live site. */
  readonly liveSite: string;
  /** The directory for a step's script, outputs and summary. */
  readonly scratch: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly context: ExpressionContext;
  readonly log: (line: string) => void;
};

export type StepResult = {
  readonly ok: boolean;
  readonly outputs: Readonly<Record<string, string>>;
};

/** Runs a step's script as a workflow does: with `bash -e`, its environment and its output file. */
export function runShellScript(
  text: string,
  env: Readonly<Record<string, string>>,
  { directory, scratch }: Pick<JobEnvironment, "directory" | "scratch">,
): StepResult {
  const [script, output] = ["step.sh", "output.txt"].map((name) => path.join(scratch, name));
  if (script === undefined || output === undefined) throw new Error("a step has two files");
  writeFileSync(script, text);
  writeFileSync(output, "");
  const summary = path.join(scratch, "summary.md");
  writeFileSync(summary, "", { flag: "a" });
  const { status } = spawnSync("bash", ["-e", script], {
    cwd: directory,
    stdio: "inherit",
    env: {
      ...env,
      GITHUB_OUTPUT: output,
      GITHUB_STEP_SUMMARY: summary,
    },
  });
  return { ok: status === 0, outputs: parseOutputs(readFileSync(output, "utf8")) };
}

/** Parses `GITHUB_OUTPUT`: `name=value` lines and `name<<DELIMITER` blocks. */
function parseOutputs(text: string): Readonly<Record<string, string>> {
  const pattern = /^([\w-]+)(?:=(.*)|<<(.+)\n([\s\S]*?)\n\3)$/gm;
  const matches = [...text.matchAll(pattern)];
  return Object.fromEntries(matches.map(([, name, line, , lines]) => [name, line ?? lines ?? ""]));
}

/** Runs one step's script, or the local stand-in for its action. */
export function runStep(step: WorkflowStep, job: JobEnvironment): StepResult {
  const { context, environment, log } = job;
  const env = interpolateValues(step.env, context);
  if (step.run !== undefined) {
    log(`$ ${step.run.trim()}`);
    return runShellScript(step.run, { ...environment, ...env }, job);
  }
  const [action = ""] = (step.uses ?? "").split("@");
  const actionInputs = interpolateValues(step.with, context);
  const standIn = actionStandIns[action];
  if (standIn === undefined) throw new Error(`${action} is not supported in a dry run`);
  log(`${action} ${actionInputs["name"] ?? actionInputs["pattern"] ?? ""}`);
  const result = standIn(actionInputs, job);
  return typeof result === "boolean" ? { ok: result, outputs: {} } : result;
}

/** Returns whether a step runs, given its `if` and whether the earlier steps succeeded. */
export function shouldRun(
  condition: string | undefined,
  hasSucceededSoFar: boolean,
  context: ExpressionContext,
): boolean {
  if (condition === undefined) return hasSucceededSoFar;
  const text = condition.replace(/^\$\{\{(.*)\}\}$/s, "$1");
  const checksStatus = /\b(always|cancelled|failure|success)\(/.test(text);
  return (checksStatus || hasSucceededSoFar) && isTruthy(evaluateExpression(text.trim(), context));
}

type ActionInputs = Readonly<Record<string, string>>;

/** Runs the steps of this repository's composite action with the inputs from a workflow. */
export function runAction(
  { inputs, outputs, runs }: CompositeAction,
  actionInputs: ActionInputs,
  job: JobEnvironment,
): StepResult {
  const results = new Map<string, StepResult>();
  const context: ExpressionContext = {
    call: job.context.call,
    lookUp(name) {
      const [kind, first = "", , output = ""] = name.split(".");
      if (kind === "steps") return results.get(first)?.outputs[output] ?? "";
      if (kind !== "inputs") return job.context.lookUp(name);
      return actionInputs[first] ?? interpolate(inputs[first]?.default ?? "", job.context);
    },
  };
  let hasSucceededSoFar = true;
  for (const { "working-directory": subdirectory = ".", ...step } of runs.steps) {
    if (!shouldRun(step.if, hasSucceededSoFar, context)) continue;
    const directory = path.join(job.directory, interpolate(subdirectory, context));
    const result = runStep(step, { ...job, directory, context });
    results.set(step.id ?? "", result);
    hasSucceededSoFar &&= result.ok;
  }
  const values = Object.entries(outputs).map(([name, { value }]) => [
    name,
    interpolate(value, context),
  ]);
  return { ok: hasSucceededSoFar, outputs: Object.fromEntries(values) };
}

type ActionStandIn = (actionInputs: ActionInputs, job: JobEnvironment) => boolean | StepResult;

const actionStandIns: Readonly<Record<string, ActionStandIn>> = {
  "./": (actionInputs, job) => runAction(readAction(job.directory), actionInputs, job),
  "actions/checkout": ({ "fetch-depth": depth = "1" }, { directory }) => {
    // git ignores --depth when it clones from a path.
    const source = pathToFileURL(inRoot()).href;
    const args = [
      "clone",
      "--quiet",
      ...(depth === "0" ? [] : ["--depth", depth]),
      source,
      directory,
    ];
    return spawnSync("git", args, { stdio: "inherit" }).status === 0;
  },
  // This process already runs on the project's Node.
  "actions/setup-node": () => true,
  "actions/configure-pages": (_, { liveSite }) => ({
    ok: true,
    outputs: { base_url: liveSite, origin: "https://nobody.github.io", base_path: "/receipts" },
  }),
  "actions/upload-artifact": (
    { name = "", path: sourcePath = "", ...actionInputs },
    { directory, artifacts },
  ) => {
    const source = path.resolve(directory, sourcePath);
    if (!existsSync(source)) return actionInputs["if-no-files-found"] !== "error";
    const target = path.join(artifacts, name);
    // A file is uploaded under its name, and a directory as its contents.
    const isFile = path.extname(sourcePath) !== "";
    const includesHidden = actionInputs["include-hidden-files"] === "true";
    cpSync(source, isFile ? path.join(target, path.basename(sourcePath)) : target, {
      recursive: true,
      filter: (file) => includesHidden || !path.basename(file).startsWith("."),
    });
    return true;
  },
  "actions/download-artifact": (
    { name, pattern, path: targetPath = "." },
    { directory, artifacts },
  ) => {
    mkdirSync(artifacts, { recursive: true });
    const namePattern = new RegExp(`^${(pattern ?? name ?? "").replace("*", ".*")}$`);
    const names = readdirSync(artifacts)
      .filter((each) => namePattern.test(each))
      .sort();
    // A single artifact is unpacked without its own subdirectory. A pattern may match no artifact.
    for (const each of names) {
      const target = path.join(directory, targetPath, names.length === 1 ? "" : each);
      cpSync(path.join(artifacts, each), target, { recursive: true });
    }
    return pattern !== undefined || names.length > 0;
  },
};
