import { spawn } from "node:child_process";
import { readFile, rm } from "node:fs/promises";
import { availableParallelism } from "node:os";
import path from "node:path";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { killOnExit } from "@receipts/disk/cleanup-on-exit.ts";
import { formatNotFoundMessage } from "@receipts/postgres/installations.ts";
import { findCloneProblem } from "./common/git-checks.ts";
import { inRoot } from "./common/paths.ts";
import { installActionlint } from "./install/actionlint.ts";
import { findBrowser, firefox, requireChromium } from "./install/browser.ts";
import { installBuildPrograms, installTestPrograms } from "./install/test-programs.ts";
import { findOrInstallPostgres } from "./servers/install-postgres.ts";
import { type FileDurations, formatSlowestFiles } from "./test-durations.ts";
import { type TestProject, testProjects } from "./test-projects.ts";
import { detectMachine } from "./testing/allowed-skips.ts";
import { getTestEnvironment } from "./testing/test-environment.ts";
import {
  forbidsSkips,
  getBubblewrapHint,
  reportSchema,
  summarizeTests,
  type VitestReport,
} from "./testing/test-report.ts";

// Runs everything that a change must pass. The site is built from scratch under a base path, and then Vitest runs
// every suite, including the linters and the browser tests. The engine's tests need no site, so they
// start during the build. With arguments, a single runner starts after the build and receives them.

const siteDirectory = "build/site";
const vitest = "node_modules/vitest/vitest.mjs";

type ProcessResult = { readonly status: number; readonly output: string };

/** The result of a Vitest process. `report` is undefined if the process crashed. */
type RunnerResult = ProcessResult & {
  readonly report: VitestReport | undefined;
  readonly durations: FileDurations;
};

type RunOptions = {
  /**
   * Keeps the process off the terminal, where two programs would garble each other's output. Its output is printed as it
   * arrives, or collected for the caller.
   */
  readonly output?: "forward" | "collect";
  readonly signal?: AbortSignal;
};

process.exitCode = await testEverything(process.argv.slice(2));

async function testEverything(args: readonly string[]): Promise<number> {
  const isFullRun = args.length === 0;
  const gitProblem = isFullRun ? findCloneProblem(inRoot()) : undefined;
  if (gitProblem !== undefined) {
    printError(`test: ${gitProblem}`);
    return 2;
  }
  const controller = new AbortController();
  const postgres = await findOrInstallPostgres();
  if (postgres === undefined) {
    printError(`test: ${formatNotFoundMessage()}`);
    return 2;
  }
  // Tests also start programs outside the checkout, which cannot find a PostgreSQL in the checkout's cache unless it
  // is on PATH.
  process.env["PATH"] += `${path.delimiter}${path.dirname(postgres.postgres)}`;
  Object.assign(process.env, getTestEnvironment(isFullRun), { RECEIPTS_DIST: siteDirectory });
  await installBuildPrograms();
  const pendingBuild = run(["scripts/build.ts", "--elsewhere", "--out", siteDirectory]);
  await installTestPrograms(
    (file) => process.env["TEST_ALL"] !== undefined || args.some((arg) => file.includes(arg)),
  );
  await installActionlint();
  const earlyRunners = testProjects
    .filter(({ name }) => isFullRun && name === "engine")
    .map((project) => runProject(project, { output: "collect", signal: controller.signal }));
  const buildResult = await pendingBuild;
  if (buildResult.status !== 0) {
    controller.abort();
    printError("test: the site could not be built, so the tests were stopped.");
    return buildResult.status;
  }
  process.env["CHROME_PATH"] = requireChromium();
  process.env["FIREFOX_PATH"] = findBrowser(firefox) ?? "";

  return printSummary(
    await Promise.all([...earlyRunners, ...startMainRunners(args)]),
    forbidsSkips(process.env, args),
  );
}

/** Starts the tests that run after the build. */
function startMainRunners(args: readonly string[]): readonly Promise<RunnerResult>[] {
  if (args.length > 0) return [runTests("test", args)];
  // With the nightly tests, the projects differ too much in length to run side by side.
  if (process.env["TEST_ALL"] !== undefined) return [runTests("test", ["--project=!engine"])];
  return testProjects
    .filter(({ name }) => name !== "engine")
    .map((project) => runProject(project, { output: "forward" }));
}

/**
 * Runs a project on a few workers of its own. A single runner would spread each project over all of its workers, and
 * each of them would load and optimise the same code, and start its own browsers and servers.
 */
function runProject(
  { name, mostlyWaits }: TestProject,
  options: RunOptions,
): Promise<RunnerResult> {
  const workers = Math.ceil(availableParallelism() / (mostlyWaits ? 1 : 2));
  return runTests(`${name}-test`, [`--project=${name}`, `--maxWorkers=${workers}`], options);
}

/** Runs the test runner, which writes `build/<name>-report.json` and `build/<name>-durations.json`. */
async function runTests(
  name: string,
  args: readonly string[],
  options: RunOptions = {},
): Promise<RunnerResult> {
  const reportFile = inRoot("build", `${name}-report.json`);
  const durationsFile = inRoot("build", `${name}-durations.json`);
  for (const file of [reportFile, durationsFile]) await rm(file, { force: true });
  const reporters = [
    "--reporter=default",
    "--reporter=json",
    `--outputFile.json=${reportFile}`,
    "--reporter=./scripts/test-durations.ts",
    `--outputFile.durations=${durationsFile}`,
  ];
  const result = await run([vitest, "run", ...reporters, ...args], options);
  const text = await readFile(reportFile, "utf8").catch(() => undefined);
  return {
    ...result,
    report: text === undefined ? text : reportSchema.parse(JSON.parse(text)),
    durations: JSON.parse(await readFile(durationsFile, "utf8").catch(() => "{}")),
  };
}

/** Prints the collected output, the slowest files, the failed tests and the totals of all runners. Returns the exit code. */
function printSummary(runners: readonly RunnerResult[], skipsFail: boolean): number {
  for (const { output, report, status } of runners) {
    if (output !== "") printLine(output);
    if (report === undefined)
      printError(`test: a test runner exited with code ${status} and wrote no report.`);
  }
  const durations = Object.assign({}, ...runners.map((runner) => runner.durations));
  for (const line of formatSlowestFiles(durations)) printLine(line);
  const reports = runners.flatMap(({ report }) => report ?? []);
  const machine = detectMachine();
  const { failures, unlistedSkips, line } = summarizeTests(
    reports,
    inRoot(),
    skipsFail ? machine : undefined,
  );
  // Repeat the failures at the end, because they were printed thousands of lines earlier and log viewers often show
  // only the last lines.
  for (const message of failures) printLine(message);
  for (const message of unlistedSkips) printError(message);
  const hint = getBubblewrapHint(reports, inRoot(), machine);
  if (hint !== undefined) printLine(hint);
  printLine(line);
  if (unlistedSkips.length > 0) return 1;
  return runners.every(({ status, report }) => status === 0 && report?.success) ? 0 : 1;
}

function run(args: readonly string[], { output, signal }: RunOptions = {}): Promise<ProcessResult> {
  const child = spawn(process.execPath, args, {
    cwd: inRoot(),
    stdio: output === undefined ? "inherit" : ["ignore", "pipe", "pipe"],
  });
  killOnExit(child, "TERM");
  signal?.addEventListener("abort", () => child.kill());
  const chunks: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) {
    stream?.on("data", (chunk: Buffer) => {
      if (output === "collect") chunks.push(chunk);
      else process.stdout.write(chunk);
    });
  }
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (code) =>
      resolve({ status: code ?? 1, output: Buffer.concat(chunks).toString() }),
    );
  });
}
