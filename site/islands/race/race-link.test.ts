import { expect, test } from "vitest";
import { decodeRaceLink, encodeRaceLink } from "./race-link.ts";

test("a share link round-trips the run, the level, the steps and the revision", () => {
  const link = {
    run: "race/last-ticket",
    revision: "1f2e3d4c",
    level: "read committed",
    choices: [0, 1, 11, 0],
  };
  const { text: fragment } = encodeRaceLink(link);
  expect(fragment).toBe(
    "r1:run=race/last-ticket&level=read-committed&turns=01b0&revision=1f2e3d4c",
  );
  expect(decodeRaceLink(fragment)).toEqual({ tag: "link", link });
});

// The second column is the expected error, or "none" if the fragment is not a race link.
test.each([
  ["", "none"],
  ["race-last-ticket", "none"],
  ["i1:demo=a", "none"],
  ["r2:run=a", "version"],
  ["r1:run=a", "malformed"],
  ["r1:run=a&level=b&turns=0-1", "malformed"],
  ["r1:run=a&run=a&level=b", "malformed"],
  [`r1:run=a&level=b&turns=${"0".repeat(9000)}`, "too long"],
])('decodes the fragment "%.40s" as %s', (fragment, outcome) => {
  const decoded = decodeRaceLink(fragment);
  expect(decoded.tag === "rejected" ? decoded.error : decoded.tag).toBe(outcome);
});
