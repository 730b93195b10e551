import { spawn } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { complain, say } from "@receipts/command-line/terminal.ts";
import { readArguments } from "./arguments.ts";
import { type KernelOnDisk, kernels, readKernel } from "./mutation/kernels.ts";
import {
  type Outcome,
  outcomeOf,
  outcomeText,
  problemsOf,
  readReasons,
  unknownTitles,
  writeRow,
} from "./mutation/outcome.ts";
import { readTrials } from "./mutation/trials.ts";
import { inRoot } from "./paths.ts";

const names = kernels.map(({ name }) => name);

const usage = `npm run mutation [-- TARGET…]

Runs mutation tests: applies one small change (a mutant) at a time to a target and checks that its tests
fail. The counts are written to scripts/mutation/results.json.

Targets (default: all): ${names.join(", ")}

Exit codes: 0 at least 90% of the mutants are detected, and scripts/mutation/survivors.json explains every
survivor; 1 otherwise, and the survivors are listed; 2 a test fails without any mutant, or
scripts/mutation/kernels.ts names a test that does not exist.`;

const { values, positionals } = readArguments("mutation", {
  options: { help: { type: "boolean", short: "h", default: false } },
  allowPositionals: true,
});

if (values.help) say(usage);
else process.exitCode = await tryKernels(positionals);

async function tryKernels(asked: readonly string[]): Promise<number> {
  const unknown = asked.filter((name) => !names.includes(name));
  if (unknown.length > 0) {
    complain(
      `mutation: unknown target ${unknown.join(", ")}. Available targets: ${names.join(", ")}.`,
    );
    return 2;
  }
  let status = 0;
  for (const kernel of (asked.length === 0 ? names : asked).map(readKernel)) {
    const outcome = await tryKernel(kernel);
    if (typeof outcome === "string") {
      complain(`mutation: ${outcome}.`);
      return 2;
    }
    say(outcomeText(outcome));
    writeRow(outcome, names);
    const problems = problemsOf(outcome);
    for (const problem of problems) complain(problem);
    if (problems.length > 0) status = 1;
  }
  return status;
}

/** Tries every mutant of a kernel. Returns a message when no count can be given. */
async function tryKernel(kernel: KernelOnDisk): Promise<Outcome | string> {
  const folder = inRoot("build", "mutation");
  mkdirSync(folder, { recursive: true });
  const trials = `${folder}/${kernel.name.replaceAll(" ", "-")}.jsonl`;
  writeFileSync(trials, "");
  const status = await runTests({
    MUTATION_KERNEL: kernel.name,
    MUTATION_TRIALS: trials,
    MUTATION_COUNT: String(kernel.mutants.length),
  });
  if (status !== 0)
    return `the tests of ${kernel.name} fail on the instrumented files, with no mutant active`;
  const log = readTrials(trials);
  const unknown = unknownTitles(kernel.skipped, log).map((title) => JSON.stringify(title));
  if (unknown.length === 0) return outcomeOf(kernel, log, readReasons());
  return `${kernel.name} has no test called ${unknown.join(" or ")}: update scripts/mutation/kernels.ts`;
}

function runTests(env: Readonly<Record<string, string>>): Promise<number> {
  const config = inRoot("scripts", "mutation", "vitest.config.ts");
  const child = spawn(inRoot("node_modules", ".bin", "vitest"), ["run", "--config", config], {
    cwd: inRoot(),
    env: { ...process.env, ...env },
    stdio: ["ignore", "ignore", "inherit"],
  });
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (code) => resolve(code ?? 1));
  });
}
