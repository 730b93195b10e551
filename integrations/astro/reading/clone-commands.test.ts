import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { formatBuildVariables, listCloneCommands } from "./clone-commands.ts";

const workflow = {
  GITHUB_SERVER_URL: "https://git.example",
  GITHUB_REPOSITORY: "a/b",
  GITHUB_REF: "refs/heads/main",
};

test.for([
  [".", "package-lock.json", ["npm ci"]],
  [".", "package.json", ["npm install"]],
  ["my docs", "my docs/yarn.lock", ["cd './my docs'", "yarn install --frozen-lockfile"]],
  ["docs", "pnpm-lock.yaml", ["cd ./docs", "pnpm install --frozen-lockfile"]],
] as const)("a clone of a site in %s with %s is installed by %j", ([site, file, commands]) => {
  const top = mkdtempSync(path.join(tmpdir(), "clone-commands-"));
  onTestFinished(() => rmSync(top, { recursive: true }));
  for (const name of [".git", site]) mkdirSync(path.join(top, name), { recursive: true });
  writeFileSync(path.join(top, file), "");
  const all = listCloneCommands(path.join(top, site), "URL", workflow);
  expect([all[0], ...all.slice(4)]).toEqual([
    "git clone https://git.example/a/b clone",
    ...commands,
  ]);
});

test("the rebuild's variables repeat the repository and branch of a workflow", () => {
  expect(formatBuildVariables(workflow)).toBe(
    "TZ=UTC RECEIPTS_REPOSITORY=https://git.example/a/b GITHUB_REF=refs/heads/main",
  );
});
