import { spawn } from "node:child_process";
import { readFile, rm } from "node:fs/promises";
import { availableParallelism } from "node:os";
import path from "node:path";
import { complain, say } from "@receipts/command-line/terminal.ts";
import { endAfterUs } from "@receipts/disk/cleanup-on-exit.ts";
import { notFoundMessage } from "@receipts/postgres/installations.ts";
import { installActionlint } from "./actionlint.ts";
import { thisMachine } from "./allowed-skips.ts";
import { findBrowser, firefox, requireChromium } from "./browser.ts";
import { inRoot } from "./paths.ts";
import { cloneProblem } from "./require-git.ts";
import { findOrInstallPostgres } from "./servers/install-postgres.ts";
import { testEnvironment } from "./test-environment.ts";
import { installTestPrograms } from "./test-programs.ts";
import { bubblewrapHint, forbidsSkips, type Report, reportSchema, tally } from "./test-report.ts";

// Everything a change must pass: the site is built from scratch under a base path, then the test
// runner runs every suite, the linters and the browser tests among them. The tests of solver and ledger need no
// site, so a second runner begins them beside the build. Arguments go to a single runner, after the build.

const out = "build/site";
const vitest = "node_modules/vitest/vitest.mjs";

const environment = { ...testEnvironment, RECEIPTS_DIST: out };

type Ended = { readonly status: number; readonly output: string };

/** A runner that has crashed leaves no report. */
type Tested = Ended & { readonly report: Report | undefined };

type RunOptions = {
  readonly env?: Readonly<Record<string, string>>;
  /** Collects the output for the caller, since two programs would draw over each other on a terminal. */
  readonly quietly?: boolean;
  readonly signal?: AbortSignal;
};

process.exitCode = await testEverything(process.argv.slice(2));

async function testEverything(args: readonly string[]): Promise<number> {
  const isWhole = args.length === 0;
  const gitProblem = isWhole ? cloneProblem(inRoot()) : undefined;
  if (gitProblem !== undefined) {
    complain(`test: ${gitProblem}`);
    return 2;
  }
  const stop = new AbortController();
  const postgres = await findOrInstallPostgres();
  if (postgres === undefined) {
    complain(`test: ${notFoundMessage()}`);
    return 2;
  }
  // Tests also start programs outside the checkout, where its cache is not searched.
  process.env["PATH"] += `${path.delimiter}${path.dirname(postgres.postgres)}`;
  // The build needs none of the other programs that the tests install.
  const building = run(["scripts/build.ts", "--elsewhere", "--out", out]);
  await installTestPrograms(
    (file) => process.env["TEST_ALL"] !== undefined || args.some((arg) => file.includes(arg)),
  );
  await installActionlint();
  const early = isWhole ? [testPrograms(stop.signal)] : [];
  const built = await building;
  if (built.status !== 0) {
    stop.abort();
    complain("test: the site could not be built, so the tests were stopped.");
    return built.status;
  }
  const env = {
    CHROME_PATH: requireChromium(),
    FIREFOX_PATH: findBrowser(firefox) ?? "",
    TEST_WITHOUT_NIGHTLY: isWhole && process.env["TEST_ALL"] === undefined ? "1" : "",
  };
  const late = runTests("test-report", isWhole ? ["--project=others"] : args, { env });
  return summarise(await Promise.all([...early, late]), forbidsSkips(process.env, args));
}

/** Runs the tests of solver and ledger, which fill the time in which the build and the other tests wait. */
function testPrograms(signal: AbortSignal): Promise<Tested> {
  const workers = Math.ceil(availableParallelism() / 2);
  const args = ["--project=!others", `--maxWorkers=${workers}`];
  return runTests("programs-test-report", args, { quietly: true, signal });
}

/** Runs the test runner, which writes its report to `build/<name>.json`. */
async function runTests(
  name: string,
  args: readonly string[],
  options: RunOptions,
): Promise<Tested> {
  const file = inRoot("build", `${name}.json`);
  await rm(file, { force: true });
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${file}`];
  const ended = await run([vitest, "run", ...reporters, ...args], options);
  const text = await readFile(file, "utf8").catch(() => undefined);
  return { ...ended, report: text === undefined ? text : reportSchema.parse(JSON.parse(text)) };
}

/** Prints what was collected, the failed tests and the counts of all runners. Returns the exit status. */
function summarise(runners: readonly Tested[], skipsFail: boolean): number {
  for (const { output, report, status } of runners) {
    if (output !== "") say(output);
    if (report === undefined)
      complain(`test: a test runner exited with code ${status} and wrote no report.`);
  }
  const reports = runners.flatMap(({ report }) => report ?? []);
  const machine = thisMachine();
  const { failures, unlistedSkips, line } = tally(
    reports,
    inRoot(),
    skipsFail ? machine : undefined,
  );
  // One runner's failures are thousands of lines up by now, and log viewers often show only the end.
  for (const message of failures) say(message);
  for (const message of unlistedSkips) complain(message);
  const hint = bubblewrapHint(reports, inRoot(), machine);
  if (hint !== undefined) say(hint);
  say(line);
  if (unlistedSkips.length > 0) return 1;
  return runners.every(({ status, report }) => status === 0 && report?.success) ? 0 : 1;
}

function run(
  args: readonly string[],
  { env = {}, quietly = false, signal }: RunOptions = {},
): Promise<Ended> {
  const child = spawn(process.execPath, args, {
    cwd: inRoot(),
    env: { ...process.env, ...environment, ...env },
    stdio: quietly ? ["ignore", "pipe", "pipe"] : "inherit",
  });
  endAfterUs(child, "TERM");
  signal?.addEventListener("abort", () => child.kill());
  const parts: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) {
    stream?.on("data", (part: Buffer) => parts.push(part));
  }
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (code) =>
      resolve({ status: code ?? 1, output: Buffer.concat(parts).toString() }),
    );
  });
}
