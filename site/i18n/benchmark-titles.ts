import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import type { Language } from "@receipts/formats/site/languages.ts";
import { type BenchmarkTitles, benchmarkTitles as english } from "./en/benchmark-titles.ts";
import { benchmarkTitles as japanese } from "./ja/benchmark-titles.ts";

// The benchmarks load this module and its catalogues, so all three are inputs of the recorded benchmark. They import
// nothing else of the site, because any change to an input outdates the recording.

/** The labels of a measured quantity. `reference` names its baseline. */
type FigureLabels = BenchmarkTitles["figures"][keyof BenchmarkTitles["figures"]];

/** The labels of a curve. `along` names its x axis. */
type CurveLabels = BenchmarkTitles["curves"][keyof BenchmarkTitles["curves"]];

const catalogues: Readonly<Partial<Record<Language, BenchmarkTitles>>> = {
  en: english,
  ja: japanese,
};

/**
 * Returns the labels of a figure, or `undefined` for an unknown id. A language without a catalogue gets English.
 * `connections` is the size of the pool on which one statement per transfer was measured.
 */
export function getFigureLabels(
  id: string,
  language: Language,
  connections?: number,
): FigureLabels | undefined {
  const { figures, postgres } = catalogues[language] ?? english;
  return lookUp(figures, id) ?? getPostgresLabels(id, postgres, connections);
}

/** Returns the number of connections that a measured figure's baseline had, if its stored label names one. */
export function readConnections({
  reference,
}: Pick<BenchmarkFigure, "reference">): number | undefined {
  const digits = /, (\d+) connections?$/.exec(reference.en)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** Returns the labels of a curve, or `undefined` for an unknown id. A language without a catalogue gets English. */
export function getCurveLabels(id: string, language: Language): CurveLabels | undefined {
  return lookUp((catalogues[language] ?? english).curves, id);
}

/** Composes the labels of `admission/postgres-NAME-N`, where N transfers are in flight. */
function getPostgresLabels(
  id: string,
  messages: BenchmarkTitles["postgres"],
  connections: number | undefined,
): FigureLabels | undefined {
  const [, loop, name, digits] = /^admission\/postgres-(loop-)?(.+)-(\d+)$/.exec(id) ?? [];
  if (name === undefined) return undefined;
  const inFlight = Number(digits);
  const count = inFlight.toLocaleString("en-US");
  if (loop !== undefined) {
    const workload = lookUp(messages.workloads, getLoopWorkload(name, inFlight));
    if (workload === undefined) return undefined;
    return { title: messages.loopTitle(workload, count), reference: messages.loop(count) };
  }
  const statement = messages.statement(connections);
  const workload = lookUp(messages.workloads, name);
  if (workload !== undefined)
    return { title: messages.title(workload, count), reference: statement };
  const [, troubleName = "", quantityName = "", baseline] =
    /^(.+)-(\w+)-(sql|own)$/.exec(name) ?? [];
  const trouble = lookUp(messages.troubles, troubleName);
  const quantity = lookUp(messages.quantities, quantityName);
  if (trouble === undefined || quantity === undefined) return undefined;
  return baseline === "own"
    ? { title: messages.effectTitle(quantity, trouble, count), reference: messages.untroubled }
    : { title: messages.troubleTitle(quantity, trouble, count), reference: statement };
}

/** Most ids of the hand-written batch omit the choice of accounts, which follows from the size of the batch. */
function getLoopWorkload(name: string, inFlight: number): string {
  if (name.startsWith("funds-") || name.startsWith("network-")) return name;
  return `${name}-${inFlight === 1000 ? "hot" : "uniform"}`;
}

function lookUp<Value>(record: Readonly<Record<string, Value>>, key: string): Value | undefined {
  return Object.hasOwn(record, key) ? record[key] : undefined;
}
