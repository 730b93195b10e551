import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect } from "vitest";
import { root } from "../../scripts/common/paths.ts";

/** Installs the repository's own package into a new directory with `npm install`, and checks its three programs. */
export function checkInstall(directory: string, ...installArgs: readonly string[]): void {
  mkdirSync(directory);
  const run = (program: string, ...args: readonly string[]) =>
    execFileSync(program, args, {
      cwd: directory,
      encoding: "utf8",
      // `receipts accept` refuses to run in CI.
      env: { ...process.env, CI: undefined, GITHUB_ACTIONS: undefined },
      stdio: ["ignore", "pipe", "pipe"],
    });
  run("npm", "install", "--no-audit", "--no-fund", ...installArgs);
  const { version } = JSON.parse(readFileSync(path.join(root, "solver", "package.json"), "utf8"));
  const binDirectory = path.join(directory, "node_modules", ".bin");
  expect(run(path.join(binDirectory, "yichus"), "--version")).toBe(`${version}\n`);
  const admitArgs = [
    "ledger.bosatsu",
    "ledger.spec.bosatsu",
    "ledger_handlers.bosatsu",
    "--batch",
    "batch-sample.json",
  ];
  cpSync(path.join(root, "content", "demos", "admission"), directory, { recursive: true });
  expect(run(path.join(binDirectory, "yichus"), "admit", ...admitArgs)).toContain("admitted");

  // A Node run and `publish` both need files that are installed beside the bundle.
  const receipts = (...args: readonly string[]) =>
    run(path.join(binDirectory, "receipts"), ...args);
  writeFileSync(path.join(directory, "answer.mjs"), "console.log(6 * 7);\n");
  receipts("init");
  receipts("add", "demo/answer", "--", "node", "answer.mjs");
  receipts("accept");
  receipts("publish", "published");
  expect(receipts("audit", "published")).toContain("clean");

  const events = path.join(root, "content", "demos", "ledger", "kyoto", "events.json");
  expect(run(path.join(binDirectory, "evenly"), "verify-ledger", "--events", events)).toMatch(
    /clean\n$/,
  );
  expect(existsSync(path.join(directory, "node_modules", "@receipts"))).toBe(false);
}
