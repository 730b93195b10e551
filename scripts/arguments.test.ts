import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { inRoot } from "./paths.ts";

const { scripts } = JSON.parse(readFileSync(inRoot("package.json"), "utf8"));
const launcher = "node scripts/start.mjs ";
const ownScripts = Object.entries<string>(scripts)
  .filter(([, command]) => command.startsWith(launcher))
  .map(([name, command]) => ({ name, file: inRoot(command.slice(launcher.length)) }));

test.each([
  ["--unheard-of", "unknown option --unheard-of"],
  ["--only", "--only <id> needs a value"],
  ["a.b", 'unexpected argument "a.b"'],
])("rerun %s prints a one-sentence error and exits with code 2", (argument, message) => {
  const result = spawnSync(process.execPath, [inRoot("scripts", "rerun.ts"), argument], {
    encoding: "utf8",
  });
  const stderr = `rerun: ${message}.\nRun \`npm run rerun -- --help\` for usage.\n`;
  expect(result).toMatchObject({ status: 2, stdout: "", stderr });
});

test("a script with its own options reports an unknown one and exits with code 2", () => {
  const result = spawnSync(process.execPath, [inRoot("scripts", "new.ts"), "--unheard-of"], {
    encoding: "utf8",
  });
  expect(result).toMatchObject({ status: 2, stdout: "" });
  expect(result.stderr).toMatch(/^new: Unknown option '--unheard-of'\..*`npm run new -- --help`/s);
});

test("every script with options parses them with readArguments, under its own name, or with runAsScript", () => {
  const others = ownScripts.filter(
    ({ name, file }) =>
      !new RegExp(`readArguments\\("${name}"|runAsScript\\(`).test(readFileSync(file, "utf8")),
  );
  // `test` forwards its arguments, `check` takes none, and `bench` has its own parser and tests.
  expect(others.map(({ name }) => name)).toEqual(["test", "check", "bench"]);
});
