import { expect, test } from "vitest";
import { movingRequests, movingRequestsHere } from "./moving-requests.ts";

test("no lock file of ours asks for anything by a tag", () => {
  expect(movingRequestsHere()).toEqual([]);
});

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
] as const)("%j moves: %s", (request, moving) => {
  const found = [{ packages: { "node_modules/a": { optionalDependencies: { b: request } } } }, {}];
  expect(movingRequests(...(found as [object, object])).length).toBe(moving ? 1 : 0);
});

test("an override decides, wherever it stands", () => {
  const lock = { packages: { "": { devDependencies: { a: "1.0.0", b: "latest" } } } };
  expect(movingRequests(lock, { overrides: { b: "2.0.0" } })).toEqual([]);
  expect(movingRequests(lock, { overrides: { b: "$a", c: { d: "beta" } } })).toEqual([
    'overrides requests d as "beta"',
  ]);
});
