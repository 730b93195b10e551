import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import type { Run, Verdict } from "@receipts/formats/engine/manifest.ts";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { sha256 } from "../../bytes.ts";
import { inRoot, openProject, root } from "../../project.ts";
import type { Execution } from "../execution/execution.ts";
import {
  checkAcceptedFiles,
  compareExecution,
  compareSecondExecution,
  compareUnavailable,
  isPassing,
  type RunComparison,
} from "./compare.ts";
import { toRerunFinding } from "./finding.ts";

const checkout = root;
let project: string;

beforeAll(() => {
  project = mkdtempSync(path.join(os.tmpdir(), "compare-"));
  writeFileSync(path.join(project, "deploy-manifest.json"), "{}");
  mkdirSync(path.join(project, "accepted/sum"), { recursive: true });
  openProject(project);
});

afterAll(() => {
  openProject(checkout);
  rmSync(project, { recursive: true });
});

const digestOf = (text: string) => ({ sha256: sha256(Buffer.from(text)) });
const [input, output] = ["1\n2\n", "total\n3\n"];
const lfsPointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${"0".repeat(64)}\nsize 8\n`;

const run: Run = {
  id: "sum",
  title: { en: "Sum" },
  directory: ".",
  command: ["node", "sum.mjs"],
  exitCode: 0,
  materials: [{ name: "in.csv", digest: digestOf(input) }],
  products: [
    { name: "empty.csv", mediaType: "text/csv", digest: digestOf("") },
    { name: "out.csv", mediaType: "text/csv", digest: digestOf(output) },
  ],
  byproducts: [],
  requires: [],
  pages: [],
};

const reading = (text: string) => ({ materials: new Map([["in.csv", Buffer.from(text)]]) });
const writing = (text: string) => ({
  products: new Map([
    ["empty.csv", Buffer.of()],
    ["out.csv", Buffer.from(text)],
  ]),
});

const execution: Execution = {
  ...reading(input),
  ...writing(output),
  exitCode: 0,
  stdout: Buffer.of(),
  stderr: Buffer.of(),
  undeclared: [],
  usage: { startedOn: "2026-01-01T00:00:00.000Z", durationMs: 1 },
};

function storeAccepted(text: string | undefined): void {
  writeFileSync(inRoot("accepted/sum/empty.csv"), "");
  if (text === undefined) rmSync(inRoot("accepted/sum/out.csv"), { force: true });
  else writeFileSync(inRoot("accepted/sum/out.csv"), text);
}

const listMessages = ({ findings }: RunComparison) =>
  findings.map(toRerunFinding).map(({ part, name, message }) => `${part} ${name} ${message}`);

test.for<readonly [Verdict, boolean]>([
  ["good", true],
  ["unavailable", true],
  ["recorded", true],
  ["bad", false],
  ["fail", false],
  ["unknown", false],
])("the verdict %s lets the result be published: %s", ([verdict, expected]) => {
  expect(isPassing(verdict)).toBe(expected);
});

test("an execution of a recorded run is never compared", () => {
  expect(() => compareExecution({ ...run, recorded: {} }, execution, "")).toThrow(
    "sum is a recorded run",
  );
});

test("a run without digests is told how to accept its result", () => {
  const comparison = compareExecution({ ...run, materials: [{ name: "in.csv" }] }, execution, "");
  expect(listMessages(comparison)).toEqual([expect.stringContaining("receipts accept sum`")]);
});

test.for<readonly [string, Partial<Execution>, readonly RegExp[]]>([
  ["an edited input", reading("1\n"), [/^material in.csv differs from the accepted version$/]],
  ["a converted input", reading("1\r\n2\r\n"), [/^material in.csv has CRLF .*\.gitattributes/]],
  ["a failure with an edited input", { ...reading("1\n"), exitCode: 1 }, [/^exit node exited/]],
  [
    "a failure with a converted input",
    { ...reading("1\r\n2\r\n"), exitCode: 1 },
    [/^exit node exited/, /^material in.csv has CRLF/],
  ],
  ["an edited line", writing("total\n4\n"), [/^product out.csv changed:.*- 2: 3\s+\+ 2: 4$/s]],
  ["a converted output", writing("total\r\n3\r\n"), [/^product out.csv has CRLF/]],
  ["a binary output", writing("\0"), [/^product out.csv changed$/]],
  [
    "a missing output",
    { products: new Map([["empty.csv", Buffer.of()]]) },
    [/^product out.csv is declared, but was not written$/],
  ],
  ["an extra output", { undeclared: ["x"] }, [/^product x was written, but is not declared$/]],
  [
    "a denied read",
    { stderr: Buffer.from("ERR_ACCESS_DENIED") },
    [/^process node accessed an undeclared input$/],
  ],
  [
    "a denied child process",
    { stderr: Buffer.from("ERR_ACCESS_DENIED permission: 'ChildProcess'") },
    [/^process node started a child process/],
  ],
])("the findings name the cause of %s", ([, changed, expected]) => {
  storeAccepted(output);
  expect(listMessages(compareExecution(run, { ...execution, ...changed }, ""))).toEqual(
    expected.map((pattern) => expect.stringMatching(pattern)),
  );
});

test.for([
  ["changed-input", reading("1\n"), output],
  ["converted-line-endings", reading("1\r\n2\r\n"), output],
  ["converted-line-endings", {}, "total\r\n3\r\n"],
  ["wrong-accepted-file", {}, "total\n4\n"],
  ["changed-output", writing("total\r\n3\r\n"), output],
  ["changed-lines", writing("total\n4\n"), output],
] as const)("a comparison gives its finding the code %s (case %#)", ([code, changed, stored]) => {
  storeAccepted(stored);
  const comparison = checkAcceptedFiles(compareExecution(run, { ...execution, ...changed }, ""));
  expect(comparison.findings).toMatchObject([{ code }]);
});

test("a changed input has both digests", () => {
  const { findings } = compareExecution(run, { ...execution, ...reading("1\n") }, "");
  expect(findings).toMatchObject([
    { accepted: digestOf(input).sha256, actual: digestOf("1\n").sha256 },
  ]);
});

describe("a changed output", () => {
  test.for([
    ["is a Git LFS pointer", lfsPointer, "total\n4\n", /changed, and .* is a Git LFS pointer/],
    ["is JSON, which has pointers instead of lines", "[3]", "[4]", /changed$/],
  ] as const)("whose accepted file %s", ([, accepted, written, expected]) => {
    storeAccepted(accepted);
    const comparison = compareExecution(run, { ...execution, ...writing(written) }, "");
    expect(listMessages(comparison)).toEqual([expect.stringMatching(expected)]);
  });

  test("is not quoted if it is withheld", () => {
    storeAccepted(output);
    const products = run.products.map((each) => ({ ...each, publish: "digest" as const }));
    const changed = { ...execution, ...writing("total\n4\n") };
    expect(listMessages(compareExecution({ ...run, products }, changed, ""))).toEqual([
      "product out.csv changed",
    ]);
  });
});

test.for([
  ["is missing", undefined],
  ["is a Git LFS pointer", lfsPointer],
  ["has CRLF line endings", "total\r\n3\r\n"],
  ["was edited", "total\n4\n"],
] as const)("a good run is bad if its accepted file %s", ([problem, stored]) => {
  storeAccepted(stored);
  expect(listMessages(checkAcceptedFiles(compareExecution(run, execution, "")))).toEqual([
    expect.stringContaining(`accepted/sum/out.csv does not: that file ${problem}`),
  ]);
});

test.for([
  ["an edited input", "1\n", []],
  ["a converted input", "1\r\n2\r\n", [expect.stringContaining("has CRLF")]],
] as const)("a run without its requirements or an accepted result, with %s", ([, text, more]) => {
  const lacking = { ...reading(text), accepted: undefined, reason: "no server" };
  const needing: Run = { ...run, requires: ["postgres", "child-processes"] };
  expect(listMessages(compareUnavailable(needing, lacking, ""))).toEqual([
    "requires postgres, child-processes no server",
    "process sum has no accepted result to show instead",
    ...more,
  ]);
});

describe("a second execution", () => {
  const compare = (entry: Run, changed: Partial<Execution>, isLocaleVaried?: boolean) =>
    listMessages(
      compareSecondExecution(
        compareExecution(entry, execution, ""),
        execution,
        { ...execution, ...changed },
        { isLocaleVaried },
      ),
    );

  test.for([
    [false, undefined, /^process out.csv differs at line 2 .* directory and listing order$/],
    [false, true, /different directory, time zone, locale and listing order$/],
    [true, undefined, /^product out.csv differs in a second execution:\n.*3\n.*4\n {4}Seed/s],
    [true, true, /^product out.csv differs in a second execution with a different time zone/],
  ] as const)("names what was varied (observed: %s, locale: %s)", ([observed, varied, message]) => {
    expect(
      compare({ ...run, ...(observed && { observed }) }, writing("total\n4\n"), varied),
    ).toEqual([expect.stringMatching(message)]);
  });

  test("names another exit code and an extra file", () => {
    expect(compare(run, { exitCode: 2, undeclared: ["x"] })).toEqual([
      "exit node exited with code 0, but with 2 in the second execution",
      "product x is undeclared (second execution only)",
    ]);
  });
});
