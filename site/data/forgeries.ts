import { getMemberName } from "@receipts/astro/views/book/ledger-text.ts";
import type { Attributes } from "@receipts/markup/markup.ts";
import { findForgedBillIndex } from "../views/forged-bill.ts";
import { formatSignedYen } from "../views/yen.ts";
import { failBuild } from "./fail-build.ts";
import { findGroup, loadSnapshot } from "./ledger.ts";
import { createNumberMarker } from "./mark-numbers.ts";
import { readArtifactText } from "./outputs.ts";
import { getRun } from "./runs.ts";

/**
 * The demo runs that try to tamper with a bill in the ledger, in page order. Each entry holds the run id, the stream
 * that reports the outcome, and a pattern that matches that line.
 */
const attempts = [
  ["forgery/as-application", "stderr.txt", /permission denied/],
  ["forgery/as-owner", "stderr.txt", /is refused/],
  ["forgery/without-trigger", "stdout.txt", /^ *journal .* adds up to/],
  ["forgery/balanced", "stdout.txt", /^ *the chain of .* breaks/],
  ["forgery/resealed", "stdout.txt", /^clean$/],
  ["forgery/kept-elsewhere", "stdout.txt", /was anchored as/],
] as const;

export type BillLine = {
  readonly member: string;
  /** True for the line of the member who paid, and false for a member's share. */
  readonly isPaid: boolean;
  /** The amount in the currency's minor units. */
  readonly minor: bigint;
  /** The audit's mark for the amount, written with its sign. */
  readonly mark: Attributes | undefined;
};

export type Forgery = {
  readonly run: string;
  readonly title: Readonly<Record<string, string>>;
  /** The printed message, with long ids abbreviated. */
  readonly message: string;
  /** The bill in the database after the attempt. */
  readonly bill: readonly BillLine[];
};

/** Returns each forgery's message and the resulting bill. Fails the build if a run no longer prints the expected line. */
export function loadForgeries(): readonly Forgery[] {
  let bill = loadBill("forgery/untouched");
  return attempts.map(([id, file, pattern]) => {
    const { run } = getRun(id);
    const line = readArtifactText(run, file)
      .split("\n")
      .find((it) => pattern.test(it));
    if (line === undefined) return failBuild(undefined, `"${id}" prints no line like ${pattern}`);
    // A run without outputs (`products`) keeps the previous bill. This applies to the rejected attempts, and to the
    // last run, which makes no further change.
    if (run.products.length > 0) bill = loadBill(id);
    return { run: id, title: run.title, message: shortenMessage(line), bill };
  });
}

/** Returns the lines of the forged bill in a run's ledger snapshot. */
export function loadBill(id: string): readonly BillLine[] {
  const group = findGroup(loadSnapshot(id), undefined);
  const journalIndex = findForgedBillIndex(group);
  const { postings } =
    group.journals[journalIndex] ?? failBuild(undefined, `the book of "${id}" has no bill in yen`);
  const { getMark } = createNumberMarker(id, "evenly.book");
  return postings.map(({ member, kind, minor }, index) => ({
    member: getMemberName(group, member),
    isPaid: kind === "EXPENSE_PAID",
    minor,
    mark: getMark(
      formatSignedYen(minor),
      `/groups/0/journals/${journalIndex}/postings/${index}/minor`,
    ),
  }));
}

function shortenMessage(line: string): string {
  return line
    .trim()
    .replace(/^evenly: \S+\.sql: /, "")
    .replace(/ \(SQLSTATE \w+\)$/, "")
    .replace(/\b([0-9a-f]{8})[0-9a-f-]{24,}/g, "$1…");
}
