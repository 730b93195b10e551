import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { includesNightly, nightly } from "../../tests/support/nightly.ts";
import { inRoot } from "./paths.ts";

const { scripts } = JSON.parse(readFileSync(inRoot("package.json"), "utf8"));
const launcher = /^(?:node|tsx) scripts\/start\.mjs /;
const ownScripts = Object.entries<string>(scripts)
  .filter(([, command]) => launcher.test(command))
  .map(([name, command]) => ({ name, file: inRoot(command.replace(launcher, "")) }));

test.each([
  ["--unheard-of", "unknown option --unheard-of"],
  ...nightly(["--only", "--only <id> needs a value"], ["a.b", 'unexpected argument "a.b"']),
] as const)("rerun %s prints a one-sentence error and exits with code 2", (argument, message) => {
  const result = spawnSync(process.execPath, [inRoot("scripts", "rerun.ts"), argument], {
    encoding: "utf8",
  });
  const stderr = `rerun: ${message}.\nRun \`npm run rerun -- --help\` for usage.\n`;
  expect(result).toMatchObject({ status: 2, stdout: "", stderr });
});

test.each([
  ["scripts/rerun.ts", "--only typo --only admission/escrow", 2],
  ["scripts/lighthouse.ts", "--only typo --only en/", 2],
  ["scripts/test.ts", "ledger/money/split.test.ts typo", 1],
  ["tests/fuzz/fuzz.ts", "--runs 1 --only typo --only e", 2],
  ["tests/programs/repeat-races.ts", "--runs 1 relay-deletes typo", 2],
])("%s %s names the typo, and does nothing", (script, line, status) => {
  const result = spawnSync(process.execPath, [inRoot(script), ...line.split(" ")], {
    encoding: "utf8",
  });
  expect(result).toMatchObject({ status, stdout: "", stderr: expect.stringContaining("typo") });
});

// These test commands forward their arguments.
const scriptsWithOptions = ownScripts.filter(
  ({ name }) => !["test", "test:e2e", "test:nightly"].includes(name),
);

test("package.json has scripts that take options, including build", () => {
  expect(scriptsWithOptions.map(({ name }) => name)).toContain("build");
});

test.each(
  scriptsWithOptions.filter(
    ({ name }) => includesNightly || ["build", "check", "dev"].includes(name),
  ),
)(
  "npm run $name rejects an unknown option with an error that names the script",
  ({ name, file }) => {
    const result = spawnSync(process.execPath, [file, "--unheard-of"], { encoding: "utf8" });
    const stderr = `${name}: unknown option --unheard-of.\nRun \`npm run ${name} -- --help\` for usage.\n`;
    expect(result).toMatchObject({ status: 2, stdout: "", stderr });
  },
);
