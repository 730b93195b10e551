import { expect, test } from "vitest";
import { fixtureLines, listReleasesWith } from "./fixture-files.ts";
import { base, listSiteFiles, readSiteFile } from "./support.ts";

// Each fixture lists the files that the build of one release published, except those whose name contains their digest.
// For each English page or social card in the list, the Japanese version is checked too. A page that moves must leave
// a redirect file at its old URL.

test.each(listReleasesWith("routes.txt"))(
  "every page and file of release %s keeps its URL",
  (release) => {
    const listed = fixtureLines(`${release}/routes.txt`).flatMap((name) => [
      name,
      // The Markdown version of a page exists in Japanese only if the page is translated.
      name.endsWith(".md") ? name : name.replace(/^(cards\/)?en\//, "$1ja/"),
    ]);
    const released = [...new Set(listed)];
    const builtFiles = new Set(listSiteFiles());
    // Crawlers read robots.txt only at a host's root.
    const expectedMissing = released.filter((name) => name === "robots.txt" && base !== "/");
    expect(released.filter((name) => !builtFiles.has(name))).toEqual(expectedMissing);
  },
);

const versionedArchives = ["0.1.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0"].flatMap((version) => [
  ...["yichus", "evenly", "receipts", "receipts-astro"].map(
    (name) => `programs/${name}-${version}.tgz`,
  ),
  `programs/bosatsu-${version}.vsix`,
]);

test("no version after 0.7.0 has its own archive address", () => {
  const published = listSiteFiles().filter((name) => /^programs\/.*\d\.\d/.test(name));
  expect(new Set(published)).toEqual(new Set(versionedArchives));
});

test.each(versionedArchives)(
  "%s is the current package, and stays in the checksum list",
  (released) => {
    const current = released.replace(/-\d+\.\d+\.\d+/, "");
    expect(readSiteFile(released).equals(readSiteFile(current))).toBe(true);
    expect(readSiteFile("SHA256SUMS").toString()).toContain(`  ${released}\n`);
  },
);
