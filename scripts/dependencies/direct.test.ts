import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { inRoot } from "../common/paths.ts";
import { findReasonProblems, lockSchema, reasonsFile } from "./direct.ts";

const readJson = (file: string) => JSON.parse(readFileSync(inRoot(file), "utf8"));

test("findReasonProblems reports each workspace's unexplained dependencies and each stale reason", () => {
  const packages = {
    "": { dependencies: { ours: "1.0.0", a: "1.0.0" }, devDependencies: { b: "1.0.0" } },
    ours: { dependencies: { b: "2.0.0" }, optionalDependencies: { c: "1.0.0" } },
    "node_modules/ours": { link: true },
    "node_modules/a": { dependencies: { indirect: "1.0.0" } },
  };
  expect(findReasonProblems({ packages }, { a: "For this.", gone: "For that." })).toEqual([
    `b has no reason. Add one to ${reasonsFile}`,
    `c has no reason. Add one to ${reasonsFile}`,
    `gone is no longer a dependency. Remove it from ${reasonsFile}`,
  ]);
});

test("only the packages that package.json allows have install scripts", () => {
  const { allowScripts } = readJson("package.json");
  const allowed = Object.keys(allowScripts).filter((name) => allowScripts[name] === true);
  const withInstallScripts = Object.entries(
    lockSchema.parse(readJson("package-lock.json")).packages,
  )
    .filter(
      ([location, { hasInstallScript }]) => hasInstallScript && location.includes("node_modules/"),
    )
    .map(([location]) => location.replace(/.*node_modules\//, ""));
  expect(withInstallScripts.filter((name) => name !== "fsevents").sort()).toEqual(allowed);
});
