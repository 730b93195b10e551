import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { inRoot } from "../common/paths.ts";

function runUnitTests(args: readonly string[], directory = ".") {
  const env = { ...process.env, NO_COLOR: "1", INIT_CWD: inRoot(directory) };
  const script = inRoot("scripts", "test-unit.ts");
  return spawnSync(process.execPath, [script, ...args], { encoding: "utf8", env });
}

test("test:unit leaves out the matching tests that need the built site, and reports how many it left out", () => {
  // This matches site/docs/docs.test.ts and tests/site/docs.test.ts.
  const { status, stdout, stderr } = runUnitTests(["site/docs"], "lib");
  expect(status, stdout + stderr).toBe(0);
  expect(stdout).toMatch(/Test Files +1 passed \(1\)/);
  expect(stdout).toContain("need the built site: 1.");
});

test.each([
  ["tests/site/pages.test.ts", ".", "Run `npm test -- tests/site/pages.test.ts`"],
  ["./site", "tests", "Run `npm test -- tests/site`"],
  ["no/such/test", ".", 'no test file has "no/such/test"'],
])(
  "test:unit rejects the path %s, run from %s, with exit code 2, even together with a valid path",
  (pathArgument, directory, text) => {
    const expectedFailure = { status: 2, stdout: "", stderr: expect.stringContaining(text) };
    expect(runUnitTests(["lib/disk", pathArgument], directory)).toMatchObject(expectedFailure);
  },
);
