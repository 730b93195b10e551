import { describe, expect, test } from "vitest";
import type { PackageSyntax } from "../tree/syntax.ts";
import { orderPackages } from "./package-graph.ts";

/**
 * Parses a test shorthand: `B: A C` is a package B that imports A and C. The file path is the package name, unless it
 * is given as in `B@path`.
 */
function parsePackageLine(line: string): PackageSyntax {
  const [head = "", rest = ""] = line.split(":");
  const [text = "", path = text] = head.split("@");
  const region = { start: 0, end: 1 };
  const imports = rest.split(" ").filter(Boolean);
  return {
    path,
    name: { text, region },
    imports: imports.map((name, index) => {
      const nameRegion = { start: index + 2, end: index + 3 };
      return { package: { text: name, region: nameRegion }, items: [], region: nameRegion };
    }),
    exports: undefined,
    exposes: [],
    statements: [],
  };
}

function orderGraph(graph: string): {
  readonly order: string;
  readonly problems: readonly string[];
} {
  const phase = orderPackages(graph.split(", ").map(parsePackageLine));
  if (!phase.ok) throw new Error("orderPackages should always return an order");
  return {
    order: phase.output.map(({ name }) => name.text).join(" "),
    problems: phase.problems.map((problem) => {
      const where = `${problem.path}:${problem.region.start}`;
      if (problem.code === "CircularDependency") return `${where} ${problem.packages.join(" ")}`;
      if (problem.code === "DuplicatedPackageError") return `${where} again ${problem.firstPath}`;
      if (problem.code === "UnknownImportPackage") {
        return `${where} no ${[problem.name, ...problem.suggestions].join(" ")}`;
      }
      return problem.code;
    }),
  };
}

const predef = "Bosatsu/Predef:";

describe("orderPackages puts imports first and otherwise sorts by name (B: A means B imports A)", () => {
  const rows = [
    [`C: B, B: A, A:, ${predef}`, "Bosatsu/Predef A B C"],
    [`C:, B:, A:, ${predef}`, "Bosatsu/Predef A B C"],
    // Only packages whose imports are already ordered are sorted by name, so B waits for Z.
    [`B: Z, C:, Z:, ${predef}`, "Bosatsu/Predef C Z B"],
    [`D: B C, C: A, B: A, A:, ${predef}`, "Bosatsu/Predef A B C D"],
    [`B: A A, A:, ${predef}`, "Bosatsu/Predef A B"],
    ["b: a, a:", "a b"],
  ] as const;
  for (const [graph, order] of rows) {
    test(graph, () => expect(orderGraph(graph)).toEqual({ order, problems: [] }));
  }
});

describe("orderPackages reports cycles, duplicates and unknown imports (B: A means B imports A)", () => {
  const rows = [
    ["A: A", "", ["A:2 A A"]],
    ["A: B, B: C, C: A", "", ["A:2 A B C A"]],
    // The shortest cycle is reported. A package that only leads into a cycle is not part of it.
    ["A: B C, B: A, C: B, D: A, E:", "D E", ["A:2 A B A"]],
    ["A: B, B: A, C: D, D: C", "", ["A:2 A B A", "C:2 C D C"]],
    ["A@1:, A@2:, B: A", "A B", ["2:0 again 1"]],
    ["A: Bx, B:", "A B", ["A:2 no Bx B"]],
  ] as const;
  for (const [graph, order, problems] of rows) {
    test(graph, () => expect(orderGraph(graph)).toEqual({ order, problems }));
  }
});
