import { symlinkSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { installedPackages, runNode } from "./installed-packages.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");

test("a state that states its separator is split there, although another one fits", () => {
  const { yichus } = openYichusFixture(installed, "0.13.0/tables");
  const { stdout } = yichus(
    "admit rules.json --state stated.csv --batch batch.csv --scale 2 --format json",
  );
  expect(JSON.parse(stdout).keys).toMatchObject([{ key: "ann", final: "1350" }]);
});

test("the library reports a state that two separators fit, unless a column is named", () => {
  const { directory } = openYichusFixture(installed, "0.13.0/tables");
  symlinkSync(path.dirname(installed.directoryOf("yichus")), path.join(directory, "node_modules"));
  expect(runNode(["warning.mjs"], directory)).toMatchObject({ status: 0, stderr: "" });
});
