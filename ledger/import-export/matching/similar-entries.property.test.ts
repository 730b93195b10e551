import { expect, test } from "vitest";
import { seededBits } from "../../journal/uuidv7.ts";
import type { EntryContent } from "../entry-content.ts";
import { createSimilarEntryFinders, type FileCoverage } from "./similar-entries.ts";
import type { StoredEntry } from "./stored-entries.ts";

const random = seededBits(`similar ${process.env["TEST_SEED"] ?? ""}`);
const pick = <Item>(items: readonly [Item, ...Item[]]): Item =>
  items[Number(random(16)) % items.length] ?? items[0];

function createContent(): EntryContent {
  const subject = pick(["re", "rent", "rent october", "october", "tea", "steak", "bus", "soap"]);
  const cost = pick([1n, 2n, -2n, 3n, 4n, 5n]);
  return {
    kind: pick(["expense", "expense", "payment"]),
    day: new Date(Date.UTC(2026, 0, Number(random(5)))).toISOString().slice(0, 10),
    title: subject,
    subject,
    currency: "EUR",
    cost,
    payers: pick(["Ann", "Bea"]),
    nets: [],
    amountKeys: [`${cost} ${pick(["even", "uneven"])}`],
  };
}

const coverage: FileCoverage = {
  isExpected: ({ number }) => number % 3 === 0,
  isCovered: ({ number }) => number % 3 !== 1,
};

const daysBetween = (one: EntryContent, other: EntryContent) =>
  Math.abs(Date.parse(one.day) - Date.parse(other.day)) / 86_400_000;

/** The documented rules, applied to one pair: whether it is a close resemblance, and whether it is a loose one. */
function compare(row: EntryContent, entry: EntryContent, stored: StoredEntry): readonly boolean[] {
  const day = row.day === entry.day;
  const cost = row.cost ** 2n === entry.cost ** 2n;
  const isLoose = coverage.isExpected(stored) && row.payers === entry.payers;
  if (row.kind !== entry.kind)
    return [day && row.amountKeys[0] === entry.amountKeys[0], isLoose && day && cost];
  const title = row.subject.includes(entry.subject) || entry.subject.includes(row.subject);
  const isNear = coverage.isCovered(stored) || daysBetween(row, entry) < 7;
  return [day ? cost || title : cost && title && isNear, isLoose && (day || cost || title)];
}

test("the indexes find the same similar entry as comparing a row with every entry", () => {
  const found = [0, 0];
  for (let round = 0; round < 100; round += 1) {
    const rows = Array.from({ length: 30 }, createContent);
    const entries = Array.from({ length: 30 }, (_, number) => {
      const current = createContent();
      return { thread: [], number, current, versions: [current], isImported: true };
    });
    const unmatched = new Set<StoredEntry>(entries);
    for (const [pass, find] of createSimilarEntryFinders(rows, unmatched, coverage).entries()) {
      for (const row of rows) {
        const [expected] = entries
          .filter((each) => unmatched.has(each) && compare(row, each.current, each)[pass])
          .sort((one, other) => daysBetween(row, one.current) - daysBetween(row, other.current));
        expect(find(row)).toBe(expected);
        if (expected !== undefined && unmatched.delete(expected))
          found[pass] = (found[pass] ?? 0) + 1;
      }
    }
  }
  expect(Math.min(...found)).toBeGreaterThan(100);
});
