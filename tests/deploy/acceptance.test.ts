import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";

// Lists the twelve checks that a deploy must pass, each with the files and title fragments of the tests that implement
// it. This file only verifies that those tests still exist.

const checks: readonly (readonly [string, Readonly<Record<string, readonly string[]>>])[] = [
  [
    "D1: a change to an input, program, lock file or accepted output causes a rerun that reports where the result differs",
    {
      "tests/deploy/rerun.test.ts": [
        "fails the build, which reports the run, the JSON pointer and both values, and renders nothing",
        "a program change that alters the result makes the run bad and reports the JSON pointer",
        "a program or lock file change that keeps the result leaves the run good",
        "an accepted file that differs from its digest makes the run bad and is named",
      ],
    },
  ],
  [
    "D2: leftovers from an earlier build or a poisoned cache are not used",
    {
      "tests/deploy/rerun.test.ts": ["ignores a stale program and stale artifacts"],
      "tests/site/authoring-errors.test.ts": ["ignores a stale cache and keeps no earlier output"],
      "tests/deploy/author.site.nightly.test.ts": ["ignores stale artifacts and caches"],
      "scripts/pages/check-site.test.ts": ["checkSite reports %s, and names the file"],
    },
  ],
  [
    "D3: a build with a different directory, time zone, locale and directory listing order gives the same bytes",
    {
      "tests/deploy/author.test.ts": ["identical to that of the original checkout"],
      "tests/site/files.test.ts": ["no published file names the directory"],
      "tests/deploy/author.site.nightly.test.ts": ["leaves every other artifact identical"],
      "engine/audit/audit.test.ts": ["timestamps in only one file"],
    },
  ],
  [
    "D4: Node and Chromium produce the same files, and no program depends on the machine",
    {
      "tests/site/rerun.test.ts": ["$id gives the published bytes"],
      "tests/repository/machine-independence.test.ts": ["only the listed files use %s"],
    },
  ],
  [
    "D5: a rerun in the browser reports the correct verdict (good, bad, edited or unknown) and its reason",
    {
      "tests/site/rerun.test.ts": [
        "reports bad and blames the host when it serves a changed artifact",
        "when the worker's script is missing",
      ],
      "tests/site/audit-page.test.ts": [
        "editing an input marks the runs that read it as edited, not bad",
      ],
    },
  ],
  [
    "D6: every page loads under a base path and a strict content security policy",
    {
      "tests/site/pages.test.ts": ["loads without an error, a policy violation"],
      "site/build/content-security-policy.test.ts": [
        "contains no unsafe keyword, scheme source or wildcard",
      ],
    },
  ],
  [
    "D7: after a deploy, the audit bypasses all caches to fetch every file, and older pages still find their scripts",
    {
      "engine/audit/live.e2e.test.ts": ["each audit attempt uses new URLs"],
      "scripts/pages/retained-assets.test.ts": ["are kept, unlike pages and icons"],
      "tests/site/pages.test.ts": ["shows its results and no buttons without JavaScript"],
    },
  ],
  [
    "D8: no date or number changes with the reader's time zone",
    { "tests/site/reading.test.ts": ["in any time zone and locale"] },
  ],
  [
    "D9: search finds the right pages, and Japanese text is typeset correctly",
    {
      "tests/site/search.test.ts": ["searches as the reader types"],
      "tests/site/files.test.ts": ["have no line break between two Japanese characters"],
    },
  ],
  [
    "D10: the feeds are well-formed, complete, in one language, and have working links",
    { "tests/site/feeds.test.ts": ["is well-formed XML and lists each post of its language"] },
  ],
  [
    "D11: a published copy can be audited on its own, and each kind of change is reported by file name",
    {
      "engine/audit/audit.test.ts": ["when any file is removed", "audits its own directory"],
      "engine/attest/attest.e2e.test.ts": ["is rejected if another repository signed it"],
    },
  ],
  [
    "D12: pages work in print, without JavaScript and on a phone, pass axe, and meet their size budget",
    {
      "tests/site/reading.test.ts": ["a post is printed on white"],
      "tests/site/pages.test.ts": ["finds no violation on", "fits %i pixels"],
      "tests/site/files.test.ts": ["stay within their size budget"],
      "tests/site/live-ledger.test.ts": ["loads nothing until the button is pressed"],
    },
  ],
];

test.for(checks)("%s", ([, tests]) => {
  for (const [file, titles] of Object.entries(tests)) {
    const text = readFileSync(path.resolve(import.meta.dirname, "../..", file), "utf8");
    for (const title of titles) expect(text, file).toMatch(createTitlePattern(title));
  }
});

/** Returns a pattern that matches a test, or a table of tests, whose title contains this text. */
function createTitlePattern(title: string): RegExp {
  const escaped = title.replaceAll(/[$().%]/g, "\\$&");
  return new RegExp(`test(\\.\\w+)?\\([^;]*?"[^"]*${escaped}`);
}
