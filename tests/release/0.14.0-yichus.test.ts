import { test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");

test("a deadlock inside two statements, saved by release 0.14.0, fails with --strict although its rule holds", () => {
  openYichusFixture(installed, "0.14.0/race").yichus("race level.sql --strict", 1);
});
