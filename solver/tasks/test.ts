import type { World } from "@receipts/command-line/world.ts";
import { canonicalText } from "@receipts/formats/json/canonical-json.ts";
import { encodeTests } from "@receipts/formats/solver/tests.ts";
import { type Compilation, compile } from "../bosatsu/compile.ts";
import { libraryExternals } from "../bosatsu/evaluate/externals.ts";
import {
  type TestedPackage,
  type TestHost,
  testPackage,
} from "../bosatsu/evaluate/package-tests.ts";
import { failuresIn } from "../bosatsu/evaluate/test-lines.ts";
import { type TestPlaces, testPlaces } from "../bosatsu/evaluate/test-places.ts";
import { unfitExternals } from "../bosatsu/host-types.ts";
import { render } from "../bosatsu/report/render.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { ioExternals } from "../program/actions.ts";
import { diagnosticsText } from "./check.ts";
import { unfitText } from "./find-value.ts";
import { reportFaults } from "./refusal.ts";
import { readSources } from "./sources.ts";
import { asText, runWithProgress, testedOf, type Waiting } from "./test-report.ts";

type Options = {
  readonly paths: readonly string[];
  readonly warn: boolean;
  readonly format: "text" | "json";
  readonly result: string | undefined;
  /** Runs only packages whose name has this in it. */
  readonly filter: string | undefined;
};

/** Runs the tests of packages and returns the exit status. */
export function runTests(
  { paths, warn, format, result, filter = "" }: Options,
  world: World,
): number {
  const { files, out, error, write, progress, watched } = world;
  const reading = readSources(files, paths);
  if (!reading.ok) return reportFaults(world, reading.faults);
  progress("compile");
  const compilation = compile(reading.sources, { lints: warn ? "warn" : "error" });
  for (const problem of compilation.problems) {
    error(`${render(problem, compilation.texts.get(problem.path) ?? "")}\n`);
  }
  if (compilation.failed) {
    if (format === "json") out(diagnosticsText(compilation));
    return 2;
  }
  const unfit = unfitExternals(compilation.packages);
  if (unfit.length > 0) return reportFaults(world, [unfitText(unfit)]);
  progress("test");
  const isWatched = watched !== undefined && format === "text";
  const places = isWatched ? testPlaces() : undefined;
  const each = testEach(compilation, { sources: reading.sources, filter, places }, error);
  const finish = (outcomes: readonly TestedPackage[]): 0 | 1 | 2 => {
    const status = statusOf(outcomes, error);
    if (status !== 2) write([{ path: result, text: asResult(outcomes) }]);
    return status;
  };
  if (isWatched) {
    const { texts } = compilation;
    return finish(runWithProgress(each, { texts, out, progress, now: watched }));
  }
  const outcomes = each.map(({ run }) => run());
  const status = finish(outcomes);
  out(format === "json" ? asJson(outcomes) : asText(outcomes));
  return status;
}

/** Returns a pending test run for each package, sorted by name. */
function testEach(
  { packages }: Compilation,
  {
    sources,
    filter,
    places,
  }: {
    readonly sources: readonly Source[];
    readonly filter: string;
    readonly places: TestPlaces | undefined;
  },
  error: World["error"],
): readonly Waiting[] {
  const given = new Set(sources.map(({ path }) => path));
  const decoders = { stdout: new TextDecoder(), stderr: new TextDecoder() };
  const host: TestHost = {
    places,
    // A tested package may contain handlers, although tests cannot run their IO.
    externals: new Map([...libraryExternals((line) => error(`${line}\n`)), ...ioExternals]),
    prog: {
      write: (stream, octets) => error(decoders[stream].decode(octets, { stream: true })),
      read: () => new Uint8Array(0),
    },
  };
  return packages
    .filter(({ resolved }) => given.has(resolved.path) && resolved.name.includes(filter))
    .sort((left, right) => (left.resolved.name < right.resolved.name ? -1 : 1))
    .map((each) => ({
      name: each.resolved.name,
      run: () => testPackage(each, packages, host),
    }));
}

function statusOf(outcomes: readonly TestedPackage[], error: World["error"]): 0 | 1 | 2 {
  const faults = outcomes.flatMap((each) => (each.tag === "fault" ? [each] : []));
  for (const fault of faults) error(`${fault.package}: ${fault.message}.\n`);
  const tested = testedOf(outcomes);
  if (faults.length > 0) return 2;
  if (tested.length > 0) return tested.some(({ failed }) => failed > 0) ? 1 : 0;
  error("No tests found: no package has a value of type Test or ProgTest.\n");
  return 2;
}

function asResult(outcomes: readonly TestedPackage[]): string {
  const tested = testedOf(outcomes);
  return encodeTests({
    schema: "yichus.tests/1",
    passed: tested.reduce((sum, each) => sum + each.passed, 0),
    failed: tested.reduce((sum, each) => sum + each.failed, 0),
    packages: tested.map(({ package: name, lines, passed, failed }) => ({
      package: name,
      passed,
      failed,
      suites: lines.flatMap((line) =>
        line.tag === "suite"
          ? [{ depth: line.depth, name: line.name, passed: line.passed, failed: line.failed }]
          : [],
      ),
      failures: failuresIn(lines).map(({ suites, message }) => ({ suites: [...suites], message })),
    })),
    untested: outcomes.flatMap((each) => (each.tag === "untested" ? [each.package] : [])),
  });
}

function asJson(outcomes: readonly TestedPackage[]): string {
  return canonicalText({
    packages: testedOf(outcomes).map(({ package: name, lines, passed, failed }) => {
      return { package: name, passed, failed, failures: failuresIn(lines) };
    }),
  });
}
