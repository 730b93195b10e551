import { fault } from "./fault.ts";
import { bookOf } from "./ledger.ts";
import { artifactText } from "./products.ts";
import { runNamed } from "./runs.ts";

/** The runs that forge a bill, in page order, each with a pattern for the line that reports its outcome. */
const tried = [
  ["forgery/as-application", "stderr.txt", /permission denied/],
  ["forgery/as-owner", "stderr.txt", /is refused/],
  ["forgery/without-trigger", "stdout.txt", /^ *journal .* adds up to/],
  ["forgery/balanced", "stdout.txt", /^ *the chain of .* breaks/],
  ["forgery/resealed", "stdout.txt", /^clean$/],
  ["forgery/kept-elsewhere", "stdout.txt", /was anchored as/],
] as const;

export type BillLine = {
  readonly member: string;
  readonly isPaid: boolean;
  readonly minor: bigint;
};

export type Forgery = {
  readonly run: string;
  readonly title: Readonly<Record<string, string>>;
  /** What was printed, with long ids cut short. */
  readonly said: string;
  /** The bill as it stands in the database afterwards. */
  readonly bill: readonly BillLine[];
};

/**
 * Returns each forgery's message and the resulting bill. Stops the build if a run no longer prints the
 * expected line.
 */
export function forgeries(): readonly Forgery[] {
  let bill = billOf("forgery/untouched");
  return tried.map(([id, file, pattern]) => {
    const { run } = runNamed(id);
    const line = artifactText(run, file)
      .split("\n")
      .find((it) => pattern.test(it));
    if (line === undefined) return fault(undefined, `"${id}" prints no line like ${pattern}`);
    // One that was refused leaves the bill as it was, and the last one forges nothing more.
    if (run.products.length > 0) bill = billOf(id);
    return { run: id, title: run.title, said: shortened(line), bill };
  });
}

/** Returns the lines of the only bill of a run, as its book has them. */
export function billOf(id: string): readonly BillLine[] {
  return journalsOf(id)[0] ?? fault(undefined, `the book of "${id}" has no journal`);
}

/** Returns the lines of each journal of a run. */
export function journalsOf(id: string): readonly (readonly BillLine[])[] {
  const [group] = bookOf(id).groups;
  const names = new Map(group?.members.map(({ member, name }) => [member, name]));
  return (group?.journals ?? []).map(({ postings }) =>
    postings.map(({ member, kind, minor }) => ({
      member: names.get(member) ?? member,
      isPaid: kind === "EXPENSE_PAID",
      minor: BigInt(minor),
    })),
  );
}

function shortened(line: string): string {
  return line
    .trim()
    .replace(/^evenly: \S+\.sql: /, "")
    .replace(/ \(SQLSTATE \w+\)$/, "")
    .replace(/\b([0-9a-f]{8})[0-9a-f-]{24,}/g, "$1…");
}
