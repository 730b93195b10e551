import { describe, expect, test } from "vitest";
import { fixtureLines, listReleasesWith } from "./fixture-files.ts";
import { listManualAnchors } from "./support.ts";

// Each line of a fixture has a manual page and the anchors that it had on the site. If you rename or move a heading,
// leave `<a id="old-anchor"></a>` at the sentence that now covers the topic or links to it.

/** Each page is rendered once for all releases. */
const anchorsByFile = new Map<string, readonly string[]>();

describe.each(listReleasesWith("anchors.txt"))("the manual of release %s", (release) => {
  const pages = fixtureLines(`${release}/anchors.txt`).map((line) => {
    const [file = "", ...released] = line.split(" ");
    return [file, released] as const;
  });

  test.each(pages)("%s has each released anchor exactly once", async (file, released) => {
    const current = anchorsByFile.get(file) ?? (await listManualAnchors(file));
    anchorsByFile.set(file, current);
    expect(current.filter((anchor) => released.includes(anchor)).sort()).toEqual(
      released.toSorted(),
    );
  });
});
