import { execFileSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";

const root = path.resolve(import.meta.dirname, "../..");
const scratch = realpathSync(mkdtempSync(path.join(os.tmpdir(), "receipts-from-git-")));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/**
 * The directories that the bundled programs do not need. Installing the tools that they use would take npm another
 * minute.
 */
const unneededDirectories = ["accepted", "bench", "content", "site", "tests"];
const unneededWorkspaces = ["integrations/astro", "scripts/dependencies/machine"];

function createRepository(): string {
  const directory = path.join(scratch, "repository");
  const git = (...args: readonly string[]) =>
    execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.com", ...args], {
      cwd: directory,
      stdio: ["ignore", "ignore", "inherit"],
    });
  const fileList = execFileSync(
    "git",
    [
      "ls-files",
      "-z",
      "--cached",
      "--others",
      "--exclude-standard",
      ".",
      ...unneededDirectories.map((name) => `:!${name}`),
    ],
    {
      cwd: root,
      encoding: "utf8",
    },
  );
  for (const file of fileList.split("\0").filter((name) => existsSync(path.join(root, name)))) {
    if (file !== "") cpSync(path.join(root, file), path.join(directory, file));
  }
  const manifest = JSON.parse(readFileSync(path.join(root, "package.json"), "utf8"));
  manifest.devDependencies = { esbuild: manifest.devDependencies.esbuild };
  manifest.workspaces = manifest.workspaces.filter(
    (name: string) => !unneededWorkspaces.includes(name),
  );
  writeFileSync(path.join(directory, "package.json"), JSON.stringify(manifest));
  git("init", "--quiet");
  // A large commit can start a background `git gc`, which deletes object files while the clone copies them.
  git("config", "maintenance.auto", "false");
  git("config", "core.compression", "0");
  git("add", "--all", "--force");
  git("commit", "--quiet", "--message", "All");
  return directory;
}

test("npm installs three working programs from the repository's git URL", () => {
  const directory = path.join(scratch, "empty");
  mkdirSync(directory);
  const run = (program: string, ...args: readonly string[]) =>
    execFileSync(program, args, {
      cwd: directory,
      encoding: "utf8",
      // `receipts accept` refuses to run in CI.
      env: { ...process.env, CI: undefined, GITHUB_ACTIONS: undefined },
      stdio: ["ignore", "pipe", "pipe"],
    });
  run(
    "npm",
    "install",
    "--no-audit",
    "--no-fund",
    "--prefer-offline",
    `git+file://${createRepository()}`,
  );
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
});
