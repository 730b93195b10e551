import { type BenchmarkSubject, benchmarkSubjects } from "@receipts/formats/site/benchmark.ts";
import type { Part } from "./part.ts";

/** Loads what is measured of each subject: a process that measures one needs none of the others. */
const loaders: Readonly<
  Record<BenchmarkSubject, () => Promise<{ readonly parts: readonly Part[] }>>
> = {
  language: () => import("../language/parts.ts"),
  admission: () => import("../admission/parts.ts"),
  interleaving: () => import("../interleaving/parts.ts"),
  ledger: () => import("../ledger/parts.ts"),
  manifest: () => import("../manifest/parts.ts"),
  site: () => import("../site/parts.ts"),
};

export async function partsOf(subject: BenchmarkSubject): Promise<readonly Part[]> {
  return (await loaders[subject]()).parts;
}

/** A subject and the parts of it that are wanted. */
export type Chosen = { readonly subject: BenchmarkSubject; readonly parts: readonly Part[] };

/**
 * Returns the parts that the names select, in the order of the subjects, or a message about an unknown name. A
 * name is a subject or a part such as `admission/batch`; no name selects everything.
 */
export async function chosenBy(names: readonly string[]): Promise<readonly Chosen[] | string> {
  const named = names.map((name) => name.split("/")[0]);
  const all = await load(
    benchmarkSubjects.filter((it) => names.length === 0 || named.includes(it)),
  );
  const stranger = names.find((name) => !namesOf(all).includes(name));
  if (stranger !== undefined) {
    const known = namesOf(await load(benchmarkSubjects));
    return `unknown subject "${stranger}". Available subjects: ${known.join(" ")}`;
  }
  const isWanted = (subject: string, part: string) =>
    names.length === 0 || names.includes(subject) || names.includes(`${subject}/${part}`);
  return all
    .map(({ subject, parts }) => ({
      subject,
      parts: parts.filter(({ name }) => isWanted(subject, name)),
    }))
    .filter(({ parts }) => parts.length > 0);
}

function load(subjects: readonly BenchmarkSubject[]): Promise<readonly Chosen[]> {
  return Promise.all(subjects.map(async (subject) => ({ subject, parts: await partsOf(subject) })));
}

function namesOf(loaded: readonly Chosen[]): readonly string[] {
  return loaded.flatMap(({ subject, parts }) => [
    subject,
    ...parts.map(({ name }) => `${subject}/${name}`),
  ]);
}
