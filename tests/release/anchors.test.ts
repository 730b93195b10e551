import { expect, test } from "vitest";
import { fixtureLines } from "./fixture-files.ts";
import { listManualAnchors } from "./support.ts";

// Each line of the fixture has a manual page and the anchors that it had on the site. If you rename or move a heading,
// leave `<a id="old-anchor"></a>` at the sentence that now covers the topic or links to it.

const pages = fixtureLines("0.7.0/anchors.txt").map((line) => {
  const [file = "", ...released] = line.split(" ");
  return [file, released] as const;
});

test.each(pages)("%s has each anchor of release 0.7.0 exactly once", async (file, released) => {
  const current = await listManualAnchors(file);
  expect(current.filter((anchor) => released.includes(anchor)).sort()).toEqual(released.toSorted());
});
