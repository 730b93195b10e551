import type { Run } from "@receipts/formats/engine/manifest.ts";
import { afterEach, expect, test, vi } from "vitest";
import type { RunComparison } from "../comparison/compare.ts";
import { findDifferences } from "../comparison/differences.ts";
import { formatExplanation, reportToWorkflow } from "./report.ts";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

function createRun(id: string): Run {
  return {
    id,
    title: { en: id, ja: id },
    directory: "content",
    command: ["evenly", "verify-ledger"],
    exitCode: 0,
    materials: [],
    products: [],
    byproducts: [],
    requires: [],
    pages: [],
  };
}

/** Returns a comparison in which `places` numbers of one output differ from the accepted ones. */
function differing(id: string, places: number): RunComparison {
  const list = Array.from({ length: places }, (_, at) => at);
  const [before, after] = [list, list.map((each) => each + 100)].map((values) =>
    Buffer.from(`${JSON.stringify({ same: 1, list: values }, null, 2)}\n`),
  );
  if (before === undefined || after === undefined) throw new Error("two texts are compared");
  const { line, ...found } = findDifferences(before, after);
  const source = { path: "accepted/out.json", line };
  const finding = {
    code: "changed-output",
    part: "product",
    name: "out.json",
    message: "changed",
    source,
  } as const;
  return { run: createRun(id), verdict: "bad", findings: [{ ...finding, ...found }] };
}

test.for([
  [1, 1, undefined],
  [20, 20, undefined],
  [23, 20, "    and 3 more differences"],
] as const)("of %i differences the first %i are shown, and the rest are counted", (run) => {
  const [places, told, more] = run;
  const lines = formatExplanation(differing("a/b", places)).split("\n");
  expect(lines.slice(0, 3)).toEqual([
    "bad: a/b",
    "  cd content && npx --no -- evenly verify-ledger",
    "  accepted/out.json:4: output out.json changed",
  ]);
  const pointers = lines.filter((line) => line.startsWith("    /"));
  expect(pointers).toHaveLength(told);
  expect(pointers[0]).toBe("    /list/0: 0 → 100");
  expect(lines.filter((line) => line.includes(" more "))).toEqual(more === undefined ? [] : [more]);
});

test("the explanation of each differing run starts at its first difference", () => {
  const runs = ["a/b", "c/d", "e/f"].map((id) => formatExplanation(differing(id, 2)));
  for (const text of runs) expect(text).toContain("    /list/0: 0 → 100\n    /list/1: 1 → 101");
});

test("a workflow gets ten annotations on accepted lines, and the tenth counts the rest", async () => {
  const written: string[] = [];
  vi.spyOn(process.stdout, "write").mockImplementation((text) => {
    written.push(String(text));
    return true;
  });
  vi.stubEnv("GITHUB_ACTIONS", "true");
  vi.stubEnv("GITHUB_STEP_SUMMARY", "/dev/null");
  vi.stubEnv("GITHUB_OUTPUT", "");
  await reportToWorkflow(Array.from({ length: 13 }, (_, at) => differing(`a/${at}`, 1)));
  const errors = written.join("").match(/^::error.*$/gm) ?? [];
  expect(errors).toHaveLength(10);
  expect(errors[0]).toContain("title=a/0%3A output out.json,file=accepted/out.json,line=4::");
  expect(errors[9]).toBe("::error::4 more findings are in the log.");
  expect(written.join("")).toMatch(/set-output name=tally::13 runs, 13 bad/);
});

test("an unavailable run gets a warning that names RECEIPTS_DEPLOY, and no error", async () => {
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  vi.stubEnv("GITHUB_ACTIONS", "true");
  vi.stubEnv("GITHUB_STEP_SUMMARY", "/dev/null");
  vi.stubEnv("GITHUB_OUTPUT", "");
  await reportToWorkflow([{ ...differing("a/b", 1), verdict: "unavailable" }]);
  expect(write.mock.calls.join("").match(/^::(?:warning|error).*$/gm)).toEqual([
    expect.stringMatching(/^::warning title=a\/b was not run::.*RECEIPTS_DEPLOY=1/),
  ]);
});
