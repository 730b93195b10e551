import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { inRoot } from "../common/paths.ts";
import { listDependencies, readDependencyFiles } from "./direct.ts";

const lock = {
  packages: {
    "": { dependencies: { ours: "1.0.0", a: "1.0.0" }, devDependencies: { b: "1.0.0" } },
    ours: { version: "1.0.0", dependencies: { a: "2.0.0" } },
    "node_modules/ours": { link: true },
    "node_modules/a": { version: "1.0.0", license: "MIT" },
    "ours/node_modules/a": { version: "2.0.0", license: "ISC" },
    "node_modules/b": { version: "1.0.0", license: "MIT", hasInstallScript: true },
    "node_modules/b/node_modules/@c/d": { version: "1.0.0", hasInstallScript: true },
  },
};

test("listDependencies reports the version that a workspace has installed and the documented reason for each dependency", () => {
  const { direct, ...rest } = listDependencies({
    lock,
    reasons: { a: "For this.", gone: "For that." },
  });
  expect(
    direct.map(({ name, version, licence, reason }) => [name, version, licence, reason]),
  ).toEqual([
    ["a", "2.0.0", "ISC", "For this."],
    ["b", "1.0.0", "MIT", undefined],
  ]);
  expect(rest).toEqual({
    transitive: 2,
    withInstallScripts: ["@c/d", "b"],
    staleReasons: ["gone"],
  });
});

test("only the packages that package.json allows have install scripts", () => {
  const { allowScripts } = JSON.parse(readFileSync(inRoot("package.json"), "utf8"));
  const allowed = Object.keys(allowScripts).filter((name) => allowScripts[name] === true);
  expect(
    listDependencies(readDependencyFiles()).withInstallScripts.filter(
      (name) => name !== "fsevents",
    ),
  ).toEqual(allowed);
});
