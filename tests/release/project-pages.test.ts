import { expect, test } from "vitest";
import { listReleasesWith } from "./fixture-files.ts";
import { testProjectPages } from "./project-pages.conformance.ts";
import { storedSites } from "./stored-sites.ts";

test("the table has every release whose project has an Astro site", () => {
  expect(storedSites.map(({ release }) => release)).toEqual(
    listReleasesWith("receipts/project/astro.config.mjs"),
  );
});

// The oldest and the newest. project-pages.nightly.test.ts builds the others.
testProjectPages([...storedSites.slice(0, 1), ...storedSites.slice(-1)]);
