import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { inRoot } from "./paths.ts";

const { scripts } = JSON.parse(readFileSync(inRoot("package.json"), "utf8"));
const launcher = "node scripts/start.mjs ";
const ours = Object.entries<string>(scripts)
  .filter(([, command]) => command.startsWith(launcher))
  .map(([name, command]) => ({ name, file: inRoot(command.slice(launcher.length)) }));

test.each([
  ["--unheard-of", "unknown option --unheard-of"],
  ["--only", "--only <id> needs a value"],
  ["a.b", 'unexpected argument "a.b"'],
])("rerun %s: one sentence, status 2", (word, fault) => {
  const ended = spawnSync(process.execPath, [inRoot("scripts", "rerun.ts"), word], {
    encoding: "utf8",
  });
  const stderr = `rerun: ${fault}.\nRun \`npm run rerun -- --help\` for usage.\n`;
  expect(ended).toMatchObject({ status: 2, stdout: "", stderr });
});

test("a script with its own options reports an unknown one and exits with code 2", () => {
  const ended = spawnSync(process.execPath, [inRoot("scripts", "new.ts"), "--unheard-of"], {
    encoding: "utf8",
  });
  expect(ended).toMatchObject({ status: 2, stdout: "" });
  expect(ended.stderr).toMatch(/^new: Unknown option '--unheard-of'\..*`npm run new -- --help`/s);
});

test("every script that has options reads them so, under its own name", () => {
  const others = ours.filter(
    ({ name, file }) =>
      !new RegExp(`readArguments\\("${name}"|runAsScript\\(`).test(readFileSync(file, "utf8")),
  );
  // `test` hands its arguments on, `check` takes none, and `bench` has a reader and tests of its own.
  expect(others.map(({ name }) => name)).toEqual(["test", "check", "bench"]);
});
