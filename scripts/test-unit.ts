import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import path from "node:path";
import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { killOnExit } from "@receipts/disk/cleanup-on-exit.ts";
import { inRoot } from "./common/paths.ts";
import { runAsScript } from "./common/run-command.ts";
import { chromium, findBrowser } from "./install/browser.ts";
import { findOrInstallPostgres } from "./servers/install-postgres.ts";
import { getTestEnvironment } from "./testing/test-environment.ts";
import { listTestFiles, needsBuiltSite } from "./testing/test-files.ts";

await runAsScript(
  command({
    name: "test:unit",
    description:
      "Runs tests without building the site. Tests that need the built site are left out; npm test runs those.",
    notes: `PostgreSQL is installed if the machine has none. Other programs that tests use
are installed only by npm test.

Exit codes: 0 passed; 1 a test failed; 2 a path selects no test that runs
without the site.`,
    operands: {
      paths: {
        valueName: "path",
        description:
          "run the files whose path contains this text (default: all files except the nightly ones)",
        isOptional: true,
        isVariadic: true,
      },
    },
    flags: {
      title: {
        short: "t",
        valueName: "pattern",
        description: "run only the tests whose title matches this regular expression",
      },
    },
    run: ({ paths, title }) => runUnitTests(paths, title),
  }),
);

async function runUnitTests(paths: readonly string[], title: string | undefined): Promise<number> {
  const files = listTestFiles();
  const selected = new Set(paths.length === 0 ? files : []);
  for (const pathArgument of paths) {
    const filter = toFilter(pathArgument);
    const matches = files.filter((file) => file.includes(filter));
    if (matches.every(needsBuiltSite)) {
      printError(
        matches.length === 0
          ? `test:unit: no test file has "${pathArgument}" in its path.`
          : `test:unit: the tests in ${pathArgument} need the built site. Run \`npm test -- ${filter}\`.`,
      );
      return 2;
    }
    for (const file of matches) selected.add(file);
  }
  const runnableFiles = [...selected].filter((file) => !needsBuiltSite(file));
  const status = await runVitest(
    // Vitest matches a relative path against the middle of other paths too.
    [...runnableFiles.map((file) => inRoot(file)), ...(title === undefined ? [] : ["-t", title])],
    paths.length === 0,
  );
  const omittedCount = selected.size - runnableFiles.length;
  if (omittedCount > 0)
    printLine(`Test files left out because they need the built site: ${omittedCount}.`);
  return status;
}

/**
 * Converts a path argument to a file filter. An existing path is made relative to the repository root, and any other
 * text is returned unchanged, to be matched as a substring.
 */
function toFilter(pathArgument: string): string {
  // npm starts scripts in the repository's root, and names the caller's directory in INIT_CWD.
  const file = path.resolve(process.env["INIT_CWD"] ?? ".", pathArgument);
  return existsSync(file) ? path.relative(inRoot(), file).replaceAll(path.sep, "/") : pathArgument;
}

async function runVitest(args: readonly string[], isFullRun: boolean): Promise<number> {
  const postgres = await findOrInstallPostgres();
  // Tests also start programs outside the checkout, which cannot find a PostgreSQL in the checkout's cache unless it
  // is on PATH.
  if (postgres) process.env["PATH"] += `${path.delimiter}${path.dirname(postgres.postgres)}`;
  const child = spawn(process.execPath, ["node_modules/vitest/vitest.mjs", "run", ...args], {
    cwd: inRoot(),
    stdio: "inherit",
    env: {
      ...process.env,
      ...getTestEnvironment(isFullRun),
      // A test that reads the site by mistake must not pass against an earlier build.
      RECEIPTS_DIST: "build/site-is-not-built",
      CHROME_PATH: findBrowser(chromium),
    },
  });
  killOnExit(child, "TERM");
  const [code] = await once(child, "close");
  return code ?? 1;
}
