import { spawn } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { inRoot } from "./common/paths.ts";
import { runAsScript } from "./common/run-command.ts";
import {
  findUnknownTitles,
  formatOutcome,
  listOutcomeProblems,
  type MutationOutcome,
  readSurvivorReasons,
  saveOutcome,
  summarizeTrials,
} from "./mutation/outcome.ts";
import { type LoadedTarget, loadTarget, mutationTargets } from "./mutation/targets.ts";
import { readTrials } from "./mutation/trials.ts";

const names = mutationTargets.map(({ name }) => name);

await runAsScript(
  command({
    name: "mutation",
    description:
      "Runs mutation tests: applies one small change (a mutant) at a time to a target and checks that its tests fail. The counts are written to scripts/mutation/results.json.",
    notes: `Exit codes: 0 at least 90% of the mutants are detected, and
scripts/mutation/survivors.json explains every survivor; 1 otherwise, and the
survivors are listed; 2 a test fails without any mutant, or
scripts/mutation/targets.ts names a test that does not exist.`,
    operands: {
      targets: {
        valueName: "target",
        description: `${names.join(", ")} (default: all)`,
        isOptional: true,
        isVariadic: true,
      },
    },
    run: ({ targets }) => testTargets(targets),
  }),
);

async function testTargets(requested: readonly string[]): Promise<number> {
  const unknownNames = requested.filter((name) => !names.includes(name));
  if (unknownNames.length > 0) {
    printError(
      `mutation: unknown target ${unknownNames.join(", ")}. Available targets: ${names.join(", ")}.`,
    );
    return 2;
  }
  let status = 0;
  for (const target of (requested.length === 0 ? names : requested).map(loadTarget)) {
    const result = await testTarget(target);
    if (!result.ok) {
      printError(`mutation: ${result.error}.`);
      return 2;
    }
    const outcome = result.value;
    printLine(formatOutcome(outcome));
    saveOutcome(outcome, names);
    const problems = listOutcomeProblems(outcome);
    for (const problem of problems) printError(problem);
    if (problems.length > 0) status = 1;
  }
  return status;
}

/** Tests every mutant of a target. Returns an error message if the mutants cannot be counted. */
async function testTarget(target: LoadedTarget): Promise<Result<MutationOutcome, string>> {
  const directory = inRoot("build", "mutation");
  mkdirSync(directory, { recursive: true });
  const trialLogPath = `${directory}/${target.name.replaceAll(" ", "-")}.jsonl`;
  writeFileSync(trialLogPath, "");
  const status = await runTests({
    MUTATION_TARGET: target.name,
    MUTATION_TRIALS: trialLogPath,
    MUTATION_COUNT: String(target.mutants.length),
  });
  if (status !== 0)
    return failure(
      `the tests of ${target.name} fail on the instrumented files, with no mutant active`,
    );
  const log = readTrials(trialLogPath);
  const unknownTitles = findUnknownTitles(target.skipped, log).map((title) =>
    JSON.stringify(title),
  );
  if (unknownTitles.length === 0)
    return success(summarizeTrials(target, log, readSurvivorReasons()));
  return failure(
    `${target.name} has no test called ${unknownTitles.join(" or ")}: update scripts/mutation/targets.ts`,
  );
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
