import { expect, test } from "vitest";
import { findCloneProblem } from "../common/git-checks.ts";
import { findFloatingVersions, findFloatingVersionsInRepository } from "./floating-versions.ts";

test.skipIf(findCloneProblem("."))(
  "no lock file in the repository requests a dependency by tag",
  () => {
    expect(findFloatingVersionsInRepository()).toEqual([]);
  },
);

const commit = "0123456789abcdef0123456789abcdef01234567";

test.each([
  ["1.2.3", false],
  ["^1.2.3-beta.1 || >=2 <3", false],
  ["", false],
  ["*", false],
  ["latest", true],
  ["next-11", true],
  ["npm:other@1.2.3", false],
  ["npm:@scope/other@^1", false],
  ["npm:@scope/other", false],
  ["npm:@scope/other@latest", true],
  ["file:../beside", false],
  ["workspace:*", false],
  [`github:owner/name#${commit}`, false],
  ["owner/name", true],
  ["git+ssh://git@host.example/owner/name.git#main", true],
] as const)("the specifier %j is floating: %s", (specifier, isFloating) => {
  const files = [
    { packages: { "node_modules/a": { optionalDependencies: { b: specifier } } } },
    {},
  ];
  expect(findFloatingVersions(...(files as [object, object])).length).toBe(isFloating ? 1 : 0);
});

test("an override replaces the requested version, and nested overrides are checked too", () => {
  const lock = { packages: { "": { devDependencies: { a: "1.0.0", b: "latest" } } } };
  expect(findFloatingVersions(lock, { overrides: { b: "2.0.0" } })).toEqual([]);
  expect(findFloatingVersions(lock, { overrides: { b: "$a", c: { d: "beta" } } })).toEqual([
    'overrides requests d as "beta"',
  ]);
});
