import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { describe, expect, test } from "vitest";
import { readCase, rewriteCase } from "./cases/case-file.testing.ts";
import type { Compilation } from "./compile.ts";
import { compile } from "./compile.ts";
import { evaluate } from "./evaluate/evaluate.ts";
import { createLibraryExternals } from "./evaluate/externals.ts";
import { collectTransitiveImports } from "./evaluate/transitive-imports.ts";
import { formatValueLiteral } from "./evaluate/value-text.ts";
import { createValueTypes } from "./evaluate/value-types.ts";
import { messageFormatters, renderProblem } from "./report/render.ts";
import type { Source } from "./tree/source.ts";
import { getLineAndColumn } from "./tree/source.ts";

/**
 * Runs the files in cases/, each of which has a program followed by its expected outcome. UPDATE_CASES=1 rewrites the
 * outcomes, which must be reviewed before committing. Nothing is written in CI.
 */
const directory = join(import.meta.dirname, "cases");
const shouldUpdate = process.env["UPDATE_CASES"] === "1" && process.env["CI"] === undefined;

function listFiles(extension: string): readonly string[] {
  const entries = readdirSync(directory, { recursive: true, encoding: "utf8" });
  return entries.filter((path) => path.endsWith(extension)).sort();
}

type Outcome = { readonly kind: string; readonly text: string };

function runCase(sources: readonly Source[], shouldEvaluate: boolean): Outcome {
  const compilation = compile(sources);
  if (compilation.problems.length > 0) {
    return { kind: "problem", text: renderProblems(compilation).trim() };
  }
  if (!shouldEvaluate) return { kind: "ok", text: "" };
  return { kind: "value", text: formatLastValue(compilation, sources) };
}

function renderProblems({ problems, texts }: Compilation): string {
  return problems
    .map((problem) => renderProblem(problem, texts.get(problem.path) ?? ""))
    .join("\n");
}

/** Formats the last top-level value of the last source's package as a literal. */
function formatLastValue({ packages }: Compilation, sources: readonly Source[]): string {
  const path = sources.at(-1)?.path;
  const last = packages.find(({ resolved }) => resolved.path === path);
  const value = last?.resolved.values.at(-1);
  if (last === undefined || value === undefined) throw new Error(`no value in ${path}`);
  const type = last.valueTypes.get(value.name);
  if (type === undefined) throw new Error(`no type of ${value.name}`);
  const needed = collectTransitiveImports(packages, last.resolved.name);
  const evaluation = evaluate(
    needed,
    createLibraryExternals(() => {}),
  );
  const result = evaluation.value(last.resolved.name, value.name);
  return formatValueLiteral(result, type, createValueTypes(needed, evaluation));
}

describe("cases", () => {
  for (const path of listFiles(".txt")) {
    test(path, () => {
      const file = join(directory, path);
      const text = readFileSync(file, "utf8");
      const { sources, kind, expected } = readCase(basename(path, ".txt"), text);
      const outcome = runCase(sources, kind === "value");
      if (shouldUpdate) writeFileSync(file, rewriteCase(text, outcome.kind, outcome.text));
      else expect(`==> ${outcome.kind}\n${outcome.text}`).toBe(`==> ${kind}\n${expected}`);
    });
  }
});

describe("programs whose first line declares the expected value or error", () => {
  for (const path of listFiles(".bosatsu")) {
    test(path, () => {
      const file = join(directory, path);
      const source = { path: relative(directory, file), text: readFileSync(file, "utf8") };
      const [, directive, expectedOutcome] = /^# (expect|reject): (.*)/.exec(source.text) ?? [];
      if (directive === "expect") {
        expect(runCase([source], true)).toEqual({ kind: "value", text: expectedOutcome });
        return;
      }
      const diagnostics = compile([source]).problems.map(({ code, region }) => {
        const { line, column } = getLineAndColumn(source.text, region.start);
        return `${code} ${line}:${column}`;
      });
      expect(diagnostics).toEqual([expectedOutcome]);
    });
  }
});

describe("case coverage", () => {
  const cases = listFiles(".txt").map((path) =>
    readCase(basename(path, ".txt"), readFileSync(join(directory, path), "utf8")),
  );

  /** Problems that need a program thousands of levels deep are tested in compile.test.ts. */
  const testedElsewhere: ReadonlySet<string> = new Set([
    "NestedTooDeep",
    "MoreProblems",
    "MoreLints",
  ]);

  for (const code of Object.keys(messageFormatters).filter((it) => !testedElsewhere.has(it))) {
    test(`at least one case file expects the diagnostic ${code}`, () => {
      const heading = new RegExp(`^\\S+:\\d+:\\d+: ${code}(?: \\(lint\\)|:.*)?$`, "m");
      expect(cases.some(({ expected }) => heading.test(expected))).toBe(true);
    });
  }

  test("the case files contain more than 300 programs in total", () => {
    const caseSourceCount = cases.flatMap(({ sources }) => sources).length;
    const listedProgramCounts = listFiles(".programs").map(
      (path) => readFileSync(join(directory, path), "utf8").match(/^# /gm)?.length ?? 0,
    );
    const knownAnswerCount = listFiles(".bosatsu").length;
    const count = listedProgramCounts.reduce(
      (sum, each) => sum + each,
      caseSourceCount + knownAnswerCount,
    );
    expect(count).toBeGreaterThan(300);
  });
});
