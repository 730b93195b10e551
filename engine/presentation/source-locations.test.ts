import { expect, test } from "vitest";
import { splitSourceLocations } from "./source-locations.ts";

/** A run's `materials` are its input files. */
const run = {
  directory: "content/demos/a",
  materials: ["content/demos/a/ledger.bosatsu", "content/demos/a/more/spec.bosatsu", "top.sql"].map(
    (name) => ({ name }),
  ),
};

// In the expected text, each link is written in brackets with its target.
const cases = [
  ["nothing here", "nothing here"],
  [
    "at ledger.bosatsu:20:10, says",
    "at [ledger.bosatsu:20:10 content/demos/a/ledger.bosatsu 20], says",
  ],
  ["ledger.bosatsu:3", "[ledger.bosatsu:3 content/demos/a/ledger.bosatsu 3]"],
  ["(more/spec.bosatsu:1:1)", "([more/spec.bosatsu:1:1 content/demos/a/more/spec.bosatsu 1])"],
  ["top.sql:7", "[top.sql:7 top.sql 7]"],
  ["other.bosatsu:3:1", "other.bosatsu:3:1"],
  ["ledger.bosatsu says 12:30", "ledger.bosatsu says 12:30"],
] as const;

test.each(cases)(
  'turns only references to the run\'s input files into links in "%s"',
  (text, expected) => {
    const rendered = splitSourceLocations(text, run).map((part) =>
      typeof part === "string" ? part : `[${part.text} ${part.path} ${part.line}]`,
    );
    expect(rendered.join("")).toBe(expected);
  },
);
