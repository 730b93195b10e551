import type { Run } from "@receipts/formats/engine/manifest.ts";
import { type Attempts, attemptsSchema } from "@receipts/formats/ledger/attempts.ts";
import {
  type Book,
  type BookGroup,
  type BookJournal,
  bookSchema,
  firstBookSchema,
} from "@receipts/formats/ledger/book.ts";
import { type Rebuild, rebuildSchema } from "@receipts/formats/ledger/rebuild.ts";
import { type Verification, verificationSchema } from "@receipts/formats/ledger/verification.ts";
import { fault } from "./fault.ts";
import { documentOf } from "./products.ts";
import { runNamed } from "./runs.ts";

/** Returns the book that a run wrote. Stops the build if it wrote none. */
export function bookOf(id: string, where?: string): Book {
  const { run } = runNamed(id, where);
  const isSecond = run.products.some(({ schema }) => schema === "evenly.book/2");
  return isSecond
    ? documentOf(run, { name: "evenly.book/2", schema: bookSchema }, where)
    : documentOf(run, { name: "evenly.book/1", schema: firstBookSchema }, where);
}

/** Returns what a verification found. */
export function verificationOf(id: string, where?: string): Verification {
  const { run } = runNamed(id, where);
  return documentOf(run, { name: "evenly.verification/1", schema: verificationSchema }, where);
}

/** Returns what a rebuild changed. */
export function rebuildOf(id: string, where?: string): Rebuild {
  const { run } = runNamed(id, where);
  return documentOf(run, { name: "evenly.rebuild/1", schema: rebuildSchema }, where);
}

/** A step of a run of `evenly attempt` that was refused. */
export type ShownRefusal = {
  readonly run: Run;
  /** Which step, counted from zero. */
  readonly at: number;
  readonly step: Attempts["steps"][number];
  /** The step in the product, as anchors name it. */
  readonly place: string;
};

/** Returns the refused step whose title starts with `titled`. Stops the build unless there is exactly one. */
export function refusalIn(id: string, titled: string, where?: string): ShownRefusal {
  const { run } = runNamed(id, where);
  const { steps } = documentOf(run, { name: "evenly.attempts/1", schema: attemptsSchema }, where);
  const found = steps.flatMap((step, at) =>
    step.outcome === "refused" && step.title.startsWith(titled) ? [{ step, at }] : [],
  );
  const [only] = found;
  if (only === undefined || found.length > 1) {
    return fault(where, `${found.length} refused steps of "${id}" begin with "${titled}", not one`);
  }
  const product = run.products.find(({ schema }) => schema === "evenly.attempts/1");
  return { run, ...only, place: `${product?.name ?? ""}/steps/${only.at}` };
}

/** Returns the group of that name or id; the only one when none is asked for. */
export function groupIn(book: Book, name: string | undefined, where?: string): BookGroup {
  const groups = book.groups.filter(
    (it) => name === undefined || it.name === name || it.group === name,
  );
  const [group] = groups;
  if (group === undefined) return fault(where, `the book has no group ${name ?? ""}`);
  if (groups.length > 1) {
    const names = groups.map((it) => it.name ?? it.group).join(", ");
    return fault(where, `the book has several groups; name one of: ${names}`);
  }
  return group;
}

/** Returns the journals whose keys start with a word of `about`, or all journals if it is undefined. */
export function journalsAbout(
  group: BookGroup,
  about: string | undefined,
  where?: string,
): readonly BookJournal[] {
  if (about === undefined) return group.journals;
  return about.split(" ").flatMap((start) => {
    const found = group.journals.filter(({ key }) => key.startsWith(start));
    return found.length > 0
      ? found
      : fault(where, `no journal has a key that begins with ${start}`);
  });
}
