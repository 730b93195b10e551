import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { inRoot } from "../paths.ts";
import { type Context, evaluated, interpolated, interpolatedAll, isTrue } from "./expression.ts";
import { type Action, readAction, type Step } from "./workflow-file.ts";

// Runs workflow steps locally, with stand-ins for the GitHub actions that they use.

/** Where the steps of a job run, and what they are given. */
export type Surroundings = {
  /** The job's own checkout. */
  readonly folder: string;
  /** Holds one folder for each uploaded artifact. */
  readonly artifacts: string;
  /** What stands for the live site. */
  readonly live: string;
  /** The folder for a step's script, outputs and summary. */
  readonly scratch: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly context: Context;
  readonly tell: (line: string) => void;
};

export type StepResult = {
  readonly ok: boolean;
  readonly outputs: Readonly<Record<string, string>>;
};

/** Runs the text of a step as a workflow does: `bash -e`, with its environment and its output file. */
export function runText(
  text: string,
  env: Readonly<Record<string, string>>,
  { folder, scratch }: Pick<Surroundings, "folder" | "scratch">,
): StepResult {
  const [script, output] = ["step.sh", "output.txt"].map((name) => path.join(scratch, name));
  if (script === undefined || output === undefined) throw new Error("a step has two files");
  writeFileSync(script, text);
  writeFileSync(output, "");
  const summary = path.join(scratch, "summary.md");
  writeFileSync(summary, "", { flag: "a" });
  const { status } = spawnSync("bash", ["-e", script], {
    cwd: folder,
    stdio: "inherit",
    env: {
      ...env,
      GITHUB_OUTPUT: output,
      GITHUB_STEP_SUMMARY: summary,
    },
  });
  return { ok: status === 0, outputs: outputsIn(readFileSync(output, "utf8")) };
}

/** Parses `GITHUB_OUTPUT`: `name=value` lines and `name<<DELIMITER` blocks. */
function outputsIn(text: string): Readonly<Record<string, string>> {
  const pattern = /^([\w-]+)(?:=(.*)|<<(.+)\n([\s\S]*?)\n\3)$/gm;
  const found = [...text.matchAll(pattern)];
  return Object.fromEntries(found.map(([, name, line, , lines]) => [name, line ?? lines ?? ""]));
}

/** Runs one step, or does what its action does where that needs no GitHub. */
export function runStep(step: Step, surroundings: Surroundings): StepResult {
  const { context, environment, tell } = surroundings;
  const env = interpolatedAll(step.env, context);
  if (step.run !== undefined) {
    tell(`$ ${step.run.trim()}`);
    return runText(step.run, { ...environment, ...env }, surroundings);
  }
  const [action = ""] = (step.uses ?? "").split("@");
  const given = interpolatedAll(step.with, context);
  const act = actions[action];
  if (act === undefined) throw new Error(`${action} is not supported in a dry run`);
  tell(`${action} ${given["name"] ?? given["pattern"] ?? ""}`);
  const result = act(given, surroundings);
  return typeof result === "boolean" ? { ok: result, outputs: {} } : result;
}

/** Tells whether a step runs, given its `if` and whether the earlier steps succeeded. */
export function isWanted(condition: string | undefined, isOk: boolean, context: Context): boolean {
  if (condition === undefined) return isOk;
  const text = condition.replace(/^\$\{\{(.*)\}\}$/s, "$1");
  const speaksOfStatus = /\b(always|cancelled|failure|success)\(/.test(text);
  return (speaksOfStatus || isOk) && isTrue(evaluated(text.trim(), context));
}

type Given = Readonly<Record<string, string>>;

/** Runs the steps of an action of this repository with what a workflow gives it. */
export function runAction(
  { inputs, outputs, runs }: Action,
  given: Given,
  surroundings: Surroundings,
): StepResult {
  const results = new Map<string, StepResult>();
  const context: Context = {
    call: surroundings.context.call,
    lookUp(name) {
      const [kind, first = "", , output = ""] = name.split(".");
      if (kind === "steps") return results.get(first)?.outputs[output] ?? "";
      if (kind !== "inputs") return surroundings.context.lookUp(name);
      return given[first] ?? interpolated(inputs[first]?.default ?? "", surroundings.context);
    },
  };
  let isOk = true;
  for (const { "working-directory": below = ".", ...step } of runs.steps) {
    if (!isWanted(step.if, isOk, context)) continue;
    const folder = path.join(surroundings.folder, interpolated(below, context));
    const result = runStep(step, { ...surroundings, folder, context });
    results.set(step.id ?? "", result);
    isOk &&= result.ok;
  }
  const values = Object.entries(outputs).map(([name, { value }]) => [
    name,
    interpolated(value, context),
  ]);
  return { ok: isOk, outputs: Object.fromEntries(values) };
}

type Counterpart = (given: Given, surroundings: Surroundings) => boolean | StepResult;

const actions: Readonly<Record<string, Counterpart>> = {
  "./": (given, surroundings) => runAction(readAction(surroundings.folder), given, surroundings),
  "actions/checkout": ({ "fetch-depth": depth = "1" }, { folder }) => {
    // git ignores --depth when it clones from a path.
    const source = pathToFileURL(inRoot()).href;
    const args = ["clone", "--quiet", ...(depth === "0" ? [] : ["--depth", depth]), source, folder];
    return spawnSync("git", args, { stdio: "inherit" }).status === 0;
  },
  // The Node that runs this is the project's own already.
  "actions/setup-node": () => true,
  "actions/configure-pages": (_, { live }) => ({
    ok: true,
    outputs: { base_url: live, origin: "https://nobody.github.io", base_path: "/receipts" },
  }),
  "actions/upload-artifact": ({ name = "", path: from = "", ...given }, { folder, artifacts }) => {
    const source = path.resolve(folder, from);
    if (!existsSync(source)) return given["if-no-files-found"] !== "error";
    const target = path.join(artifacts, name);
    // A file is uploaded under its name, a folder as its contents.
    const isFile = path.extname(from) !== "";
    cpSync(source, isFile ? path.join(target, path.basename(from)) : target, { recursive: true });
    return true;
  },
  "actions/download-artifact": ({ name, pattern, path: to = "." }, { folder, artifacts }) => {
    mkdirSync(artifacts, { recursive: true });
    const wanted = new RegExp(`^${(pattern ?? name ?? "").replace("*", ".*")}$`);
    const names = readdirSync(artifacts)
      .filter((each) => wanted.test(each))
      .sort();
    // A single artifact is unpacked without a folder of its name. A pattern may match none.
    for (const each of names) {
      const target = path.join(folder, to, names.length === 1 ? "" : each);
      cpSync(path.join(artifacts, each), target, { recursive: true });
    }
    return pattern !== undefined || names.length > 0;
  },
};
