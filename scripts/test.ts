import { spawn } from "node:child_process";
import { readFile, rm } from "node:fs/promises";
import { availableParallelism } from "node:os";
import path from "node:path";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { killOnExit } from "@receipts/disk/cleanup-on-exit.ts";
import { formatNotFoundMessage } from "@receipts/postgres/installations.ts";
import { installActionlint } from "./actionlint.ts";
import { detectMachine } from "./allowed-skips.ts";
import { findBrowser, firefox, requireChromium } from "./browser.ts";
import { findCloneProblem } from "./git-checks.ts";
import { inRoot } from "./paths.ts";
import { findOrInstallPostgres } from "./servers/install-postgres.ts";
import { testEnvironment } from "./test-environment.ts";
import { installTestPrograms } from "./test-programs.ts";
import {
  forbidsSkips,
  getBubblewrapHint,
  reportSchema,
  summarizeTests,
  type VitestReport,
} from "./test-report.ts";

// Runs everything that a change must pass. The site is built from scratch under a base path, and then Vitest runs
// every suite, including the linters and the browser tests. The solver and ledger tests need no site, so a second
// runner starts them during the build. With arguments, a single runner starts after the build and receives them.

const siteDirectory = "build/site";
const vitest = "node_modules/vitest/vitest.mjs";

const environment = { ...testEnvironment, RECEIPTS_DIST: siteDirectory };

type ProcessResult = { readonly status: number; readonly output: string };

/** The result of a Vitest process. `report` is undefined if the process crashed. */
type RunnerResult = ProcessResult & { readonly report: VitestReport | undefined };

type RunOptions = {
  readonly env?: Readonly<Record<string, string>>;
  /** Collects the output for the caller, since two programs would garble each other's output on a terminal. */
  readonly captureOutput?: boolean;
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
  // The build needs none of the other programs that the tests install.
  const pendingBuild = run(["scripts/build.ts", "--elsewhere", "--out", siteDirectory]);
  await installTestPrograms(
    (file) => process.env["TEST_ALL"] !== undefined || args.some((arg) => file.includes(arg)),
  );
  await installActionlint();
  const earlyRunners = isFullRun ? [runProgramTests(controller.signal)] : [];
  const buildResult = await pendingBuild;
  if (buildResult.status !== 0) {
    controller.abort();
    printError("test: the site could not be built, so the tests were stopped.");
    return buildResult.status;
  }
  const env = {
    CHROME_PATH: requireChromium(),
    FIREFOX_PATH: findBrowser(firefox) ?? "",
    TEST_WITHOUT_NIGHTLY: isFullRun && process.env["TEST_ALL"] === undefined ? "1" : "",
  };
  const mainRunner = runTests("test-report", isFullRun ? ["--project=others"] : args, { env });
  return printSummary(
    await Promise.all([...earlyRunners, mainRunner]),
    forbidsSkips(process.env, args),
  );
}

/** Runs the solver and ledger tests, which use the CPU time that the build and the other tests leave idle. */
function runProgramTests(signal: AbortSignal): Promise<RunnerResult> {
  const workers = Math.ceil(availableParallelism() / 2);
  const args = ["--project=!others", `--maxWorkers=${workers}`];
  return runTests("programs-test-report", args, { captureOutput: true, signal });
}

/** Runs the test runner, which writes its report to `build/<name>.json`. */
async function runTests(
  name: string,
  args: readonly string[],
  options: RunOptions,
): Promise<RunnerResult> {
  const file = inRoot("build", `${name}.json`);
  await rm(file, { force: true });
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${file}`];
  const result = await run([vitest, "run", ...reporters, ...args], options);
  const text = await readFile(file, "utf8").catch(() => undefined);
  return { ...result, report: text === undefined ? text : reportSchema.parse(JSON.parse(text)) };
}

/** Prints the collected output, the failed tests and the totals of all runners. Returns the exit code. */
function printSummary(runners: readonly RunnerResult[], skipsFail: boolean): number {
  for (const { output, report, status } of runners) {
    if (output !== "") printLine(output);
    if (report === undefined)
      printError(`test: a test runner exited with code ${status} and wrote no report.`);
  }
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

function run(
  args: readonly string[],
  { env = {}, captureOutput = false, signal }: RunOptions = {},
): Promise<ProcessResult> {
  const child = spawn(process.execPath, args, {
    cwd: inRoot(),
    env: { ...process.env, ...environment, ...env },
    stdio: captureOutput ? ["ignore", "pipe", "pipe"] : "inherit",
  });
  killOnExit(child, "TERM");
  signal?.addEventListener("abort", () => child.kill());
  const chunks: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) {
    stream?.on("data", (chunk: Buffer) => chunks.push(chunk));
  }
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (code) =>
      resolve({ status: code ?? 1, output: Buffer.concat(chunks).toString() }),
    );
  });
}
