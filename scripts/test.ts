import { spawn } from "node:child_process";
import { readFile } from "node:fs/promises";
import { endAfterUs } from "receipts/runs/left-behind.ts";
import { complain, say } from "receipts/terminal.ts";
import { z } from "zod";
import { findBrowser, firefox, requireChromium } from "./browser.ts";
import { inRoot } from "./paths.ts";
import { installTestPrograms } from "./test-programs.ts";

// Everything a change must pass: the site is built from scratch under a base path, then the test
// runner runs every suite, the linters and the browser tests among them. Arguments go to the runner.

const base = "/receipts/";
const out = "build/site";
const vitest = "node_modules/vitest/vitest.mjs";
const reportPath = "build/test-report.json";

/** The part of the runner's report that is counted. */
const reportSchema = z.object({
  success: z.boolean(),
  numPassedTests: z.int(),
  numFailedTests: z.int(),
  numPendingTests: z.int(),
});

process.exitCode = await testEverything(process.argv.slice(2));

async function testEverything(args: readonly string[]): Promise<number> {
  const env = {
    RECEIPTS_BASE: base,
    RECEIPTS_DIST: out,
    RECEIPTS_REPOSITORY: "https://git.example/receipts",
    TZ: "UTC",
    // Hundreds of processes load the same modules: each is compiled once.
    NODE_COMPILE_CACHE: inRoot("build", "compile-cache"),
    // esbuild and the type checker are written in Go, and end before their garbage matters.
    GOGC: "400",
  };
  // The build needs none of the programs that the tests install.
  const [built] = await Promise.all([
    run(["scripts/build.ts", "--elsewhere", "--out", out], env),
    installTestPrograms(),
  ]);
  if (built !== 0) {
    complain("test: the site could not be built, so nothing was tested.");
    return built;
  }
  const browsers = { CHROME_PATH: requireChromium(), FIREFOX_PATH: findBrowser(firefox) ?? "" };
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${reportPath}`];
  const status = await run([vitest, "run", ...reporters, ...args], { ...env, ...browsers });
  const report = reportSchema.parse(JSON.parse(await readFile(inRoot(reportPath), "utf8")));
  const skipped = report.numPendingTests === 0 ? "" : `, ${report.numPendingTests} skipped`;
  say(`${report.numPassedTests} passed, ${report.numFailedTests} failed${skipped}`);
  return report.success ? status : 1;
}

function run(args: readonly string[], env: Readonly<Record<string, string>>): Promise<number> {
  const child = spawn(process.execPath, args, {
    cwd: inRoot(),
    env: { ...process.env, ...env },
    stdio: "inherit",
  });
  endAfterUs(child, "TERM");
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (code) => resolve(code ?? 1));
  });
}
