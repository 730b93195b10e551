import type { World } from "@receipts/command-line/world.ts";
import type { TestedPackage } from "../bosatsu/evaluate/package-tests.ts";
import { failuresIn, passedIn, type TestLine } from "../bosatsu/evaluate/test-lines.ts";
import type { AssertionPlace } from "../bosatsu/evaluate/test-places.ts";
import { counted } from "../bosatsu/report/suggest.ts";
import { positionAt, type SourceLocation } from "../bosatsu/tree/source.ts";

export type Counted = {
  readonly package: string;
  readonly lines: readonly TestLine[];
  readonly passed: number;
  readonly failed: number;
};

export function testedOf(outcomes: readonly TestedPackage[]): readonly Counted[] {
  return outcomes.flatMap((each): Counted[] => {
    if (each.tag !== "tested") return [];
    const { package: name, lines } = each;
    const passed = passedIn(lines);
    return [{ package: name, lines, passed, failed: failuresIn(lines).length }];
  });
}

/** A package whose tests have not been run yet. */
export type Waiting = {
  readonly name: string;
  readonly run: () => TestedPackage;
};

/** Returns a tree of the suites with their counts, and of the assertions that do not hold. */
export function asText(outcomes: readonly TestedPackage[]): string {
  const tested = testedOf(outcomes);
  const lines = tested.flatMap(({ package: name, lines: each, passed, failed }) => [
    `${name}: ${counts(passed, failed)}`,
    ...each.flatMap((line) => treeLine(line)),
  ]);
  return `${[...lines, totalLine(outcomes)].join("\n")}\n`;
}

function totalLine(outcomes: readonly TestedPackage[]): string {
  const tested = testedOf(outcomes);
  const untested = outcomes.filter(({ tag }) => tag === "untested").length;
  const passed = tested.reduce((sum, each) => sum + each.passed, 0);
  const failed = tested.reduce((sum, each) => sum + each.failed, 0);
  const total = `${counted(tested.length, "package")}, ${counts(passed, failed)}`;
  const without = untested === 0 ? "" : `; ${counted(untested, "package")} without tests`;
  return `${total}${without}`;
}

/** Formats a suite or a failed assertion. With `texts`, the sources by path, a failure shows its line. */
function treeLine(line: TestLine, texts?: ReadonlyMap<string, string>): readonly string[] {
  const indent = "  ".repeat(line.depth + 1);
  if (line.tag === "suite") return [`${indent}${line.name}: ${counts(line.passed, line.failed)}`];
  if (line.passed) return [];
  const place = texts && line.place && placeText(line.place, texts);
  return [`${indent}failed: ${line.message}${place === undefined ? "" : ` (${place})`}`];
}

/** Returns an assertion's location, preceded by the call site if a helper function built it. */
function placeText(
  { made, isWhole, listed }: AssertionPlace,
  texts: ReadonlyMap<string, string>,
): string {
  const lineOf = ({ path, region }: SourceLocation) =>
    `${path}:${positionAt(texts.get(path) ?? "", region.start).line}`;
  const own = lineOf(made);
  if (isWhole || listed === undefined || lineOf(listed) === own) return own;
  return `${lineOf(listed)}, created at ${own}`;
}

function counts(passed: number, failed: number): string {
  return failed === 0 ? `${passed} passed` : `${passed} passed, ${failed} failed`;
}

type Terminal = {
  readonly texts: ReadonlyMap<string, string>;
  readonly now: () => number;
} & Pick<World, "out" | "progress">;

/** Runs the tests for a terminal, printing each package's outcome and duration as it finishes. */
export function runWithProgress(
  each: readonly Waiting[],
  { texts, out, progress, now }: Terminal,
): readonly TestedPackage[] {
  const began = now();
  const outcomes = each.map(({ name, run }) => {
    progress(`test ${name}`);
    const started = now();
    const outcome = run();
    for (const { lines, passed, failed } of testedOf([outcome])) {
      const tree = folded(lines.flatMap((line) => treeLine(line, texts)));
      const head = `${name}: ${counts(passed, failed)}, ${duration(now() - started)}`;
      out(`${[head, ...tree].join("\n")}\n`);
    }
    return outcome;
  });
  out(`${totalLine(outcomes)}, ${duration(now() - began)}\n`);
  return outcomes;
}

function duration(milliseconds: number): string {
  return milliseconds < 1000
    ? `${Math.round(milliseconds)} ms`
    : `${(milliseconds / 1000).toFixed(1)} s`;
}

/** Collapses consecutive equal lines into one with a count. */
function folded(lines: readonly string[]): readonly string[] {
  return lines.flatMap((line, at) => {
    if (lines[at - 1] === line) return [];
    const other = lines.findIndex((it, later) => later > at && it !== line);
    const times = (other < 0 ? lines.length : other) - at;
    return [times === 1 ? line : `${line} (${times} times)`];
  });
}
