import type { Run } from "@receipts/formats/engine/manifest.ts";
import { beforeAll, describe, expect, test } from "vitest";
import { root } from "../../project.ts";
import { type Execution, withDigests } from "../execution/execution.ts";
import { readInputs } from "../inputs/read-inputs.ts";
import { readManifest } from "../manifest/manifest-file.ts";
import { readAcceptedFiles } from "./accepted-files.ts";
import {
  checkAcceptedFiles,
  compareExecution,
  compareSecondExecution,
  compareUnavailable,
} from "./compare.ts";
import { findDifferences } from "./differences.ts";
import { createFinding, type Finding } from "./finding.ts";

// The tests compare altered executions with a run of the real manifest and its accepted files.

let run: Run;
let manifestText: string;
/** The execution that was accepted. */
let execution: Execution;

beforeAll(async () => {
  const { text, manifest } = await readManifest();
  const found = manifest.runs.find(({ id }) => id === "interleaving/lost-update");
  if (found === undefined) throw new Error("the manifest has no such row");
  run = found;
  manifestText = text;
  const { outputs } = readAcceptedFiles(run);
  execution = {
    exitCode: run.exitCode,
    ...outputs,
    undeclared: [],
    materials: readInputs(run, root),
    usage: { startedOn: "2026-01-01T00:00:00.000Z", durationMs: 1, peakMemoryBytes: undefined },
  };
});

const product = "interleaving.json";

/** The accepted output with its count of 6 interleavings changed. */
function otherProduct(): ReadonlyMap<string, Buffer> {
  const text = String(execution.products.get(product));
  expect(text).toContain('"interleavings": "6"');
  return new Map([
    [product, Buffer.from(text.replace('"interleavings": "6"', '"interleavings": "7"'))],
  ]);
}

const about = ({ part, name }: Finding): string => `${part} ${name}`;

describe("an execution that matches the accepted result", () => {
  test("is good, and its measured run equals the manifest entry", async () => {
    expect(compareExecution(run, execution, manifestText)).toEqual({
      run,
      exitCode: run.exitCode,
      verdict: "good",
      findings: [],
    });
  });

  test("is unknown if the entry lacks any digest", async () => {
    const bare = { ...run, materials: run.materials.map(({ name }) => ({ name })) };
    const partial: readonly Run[] = [
      bare,
      { ...run, products: run.products.map(({ digest: _, ...each }) => each) },
      { ...run, byproducts: run.byproducts.map(({ name }) => ({ name })) },
    ];
    for (const each of partial) {
      const comparison = compareExecution(each, execution, manifestText);
      expect(comparison.verdict).toBe("unknown");
      expect(comparison.run).toEqual(run);
      expect(comparison.findings.map(about)).toEqual([`process ${run.id}`]);
      expect(comparison.findings).toMatchObject([{ differences: [], differing: 0 }]);
    }
  });
});

describe("an execution that did not finish as declared fails", () => {
  test.for<readonly [string, Partial<Execution>, string]>([
    ["another exit status", { exitCode: 2 }, "exit yichus"],
    ["no product", { products: new Map() }, `product ${product}`],
    ["a file too many", { undeclared: ["more.txt"] }, "product more.txt"],
    ["a file it may not touch", { stderr: Buffer.from("ERR_ACCESS_DENIED") }, "process yichus"],
  ])("%s", async ([, changed, expected]) => {
    const comparison = compareExecution(run, { ...execution, ...changed }, manifestText);
    expect(comparison.verdict).toBe("fail");
    expect(comparison.findings.map(about)).toEqual([expected]);
  });

  test("even without an accepted result, and every failure is named", async () => {
    const fresh = { ...run, materials: run.materials.map(({ name }) => ({ name })) };
    const faulty = { ...execution, exitCode: 3, products: new Map(), undeclared: ["x", "y"] };
    const comparison = compareExecution(fresh, faulty, manifestText);
    expect(comparison.verdict).toBe("fail");
    expect(comparison.findings.map(about)).toEqual([
      "exit yichus",
      `product ${product}`,
      "product x",
      "product y",
    ]);
  });

  test("with its standard error in the message", async () => {
    const silent = compareExecution(run, { ...execution, exitCode: 2 }, manifestText);
    expect(silent.findings[0]?.message).toMatch(/2, expected 1$/);
    expect([silent.exitCode, silent.run.exitCode]).toEqual([2, 1]);
    const message = { ...execution, exitCode: 2, stderr: Buffer.from("yichus: no such file\n") };
    const { findings } = compareExecution(run, message, manifestText);
    expect(findings[0]).toMatchObject({
      code: "wrong-exit-code",
      message: "exited with code 2, expected 1",
      quotation: "yichus: no such file",
    });
  });
});

describe("an execution that differs from the accepted result is bad", () => {
  test("a changed output shows the pointer, both values, both digests and the accepted line", async () => {
    const changed = { ...execution, products: otherProduct() };
    const { verdict, findings, run: ran } = compareExecution(run, changed, manifestText);
    expect(verdict).toBe("bad");
    expect(findings.map(about)).toEqual([`product ${product}`]);
    const [finding] = findings;
    expect(finding).toMatchObject({
      differences: [{ pointer: "/explored/interleavings", before: '"6"', after: '"7"' }],
      differing: 1,
      accepted: run.products[0]?.digest?.sha256,
      actual: ran.products[0]?.digest?.sha256,
    });
    const accepted = execution.products.get(product)?.toString().split("\n") ?? [];
    expect(finding?.source).toEqual({
      path: `accepted/${run.id}/${product}`,
      line: accepted.findIndex((line) => line.includes('"interleavings": "6"')) + 1,
    });
  });

  test("a changed stream points to the line of its accepted file", async () => {
    const changed = { ...execution, stdout: Buffer.from(`${execution.stdout}more\n`) };
    const { verdict, findings } = compareExecution(run, changed, manifestText);
    expect(verdict).toBe("bad");
    expect(findings.map(about)).toEqual(["byproduct stdout"]);
    const lines = String(execution.stdout).split("\n").length;
    expect(findings[0]?.source).toEqual({
      path: `accepted/${run.id}/stdout.txt`,
      line: lines,
    });
  });

  test("a stream that was empty points to the manifest line", async () => {
    const changed = { ...execution, stderr: Buffer.from("warning\n") };
    const { verdict, findings } = compareExecution(run, changed, manifestText);
    expect(verdict).toBe("bad");
    expect(findings.map(about)).toEqual(["byproduct stderr"]);
    expect(findings[0]?.message).not.toContain("missing");
    const line = findings[0]?.source?.line ?? 0;
    expect(manifestText.split("\n")[line - 1]).toContain('"name": "stderr"');
  });

  test("a changed input points to the manifest line", async () => {
    const [first] = execution.materials.keys();
    const materials = new Map(execution.materials).set(first ?? "", Buffer.from("other\n"));
    const { verdict, findings } = compareExecution(run, { ...execution, materials }, manifestText);
    expect(verdict).toBe("bad");
    expect(findings.map(about)).toEqual([`material ${first}`]);
    const { path, line = 0 } = findings[0]?.source ?? {};
    expect(path).toBe("deploy-manifest.json");
    expect(manifestText.split("\n")[line - 1]).toContain(JSON.stringify(first));
  });

  test("a changed output without an accepted file names the missing file", async () => {
    const renamed = { ...run, id: "ledger/never-accepted" };
    const changed = { ...execution, products: otherProduct() };
    const { findings } = compareExecution(renamed, changed, manifestText);
    expect(findings[0]?.message).toContain("missing");
    expect(findings[0]?.differences).toEqual([]);
  });
});

describe("a run that matches the manifest's digests", () => {
  test("is also compared with the files in accepted/", async () => {
    const good = compareExecution(run, execution, manifestText);
    expect(checkAcceptedFiles(good)).toBe(good);
    const pinsOther = { ...good, run: { ...run, products: [{ ...run.products[0], ...other }] } };
    const held = checkAcceptedFiles(pinsOther);
    expect(held.verdict).toBe("bad");
    expect(held.findings.map(about)).toEqual([`product ${product}`]);
    expect(held.findings[0]?.source).toEqual({ path: `accepted/${run.id}/${product}`, line: 1 });
    const failed = { ...pinsOther, verdict: "fail" } as const;
    expect(checkAcceptedFiles(failed)).toBe(failed);
  });
  const other = {
    name: product,
    mediaType: "application/json",
    digest: { sha256: "0".repeat(64) },
  };
});

describe("a run with a missing requirement", () => {
  const needing = (): Run => ({ ...run, requires: ["postgres"] });
  const lacking = () => ({
    materials: execution.materials,
    accepted: execution,
    reason: "no server",
  });

  test("is unavailable if its inputs are the accepted ones", () => {
    const { verdict, findings, run: ran } = compareUnavailable(needing(), lacking(), manifestText);
    expect([verdict, findings.map(about)]).toEqual(["unavailable", ["requires postgres"]]);
    expect(findings[0]?.message).toBe("no server");
    expect(ran).toEqual(needing());
  });

  test("is unknown if it has no accepted outputs", () => {
    const without = { ...lacking(), accepted: undefined };
    const { verdict, findings } = compareUnavailable(needing(), without, manifestText);
    expect([verdict, findings.map(about)]).toEqual([
      "unknown",
      ["requires postgres", `process ${run.id}`],
    ]);
  });

  test("is bad if an input changed or is missing", () => {
    const [first = ""] = execution.materials.keys();
    const others = new Map(execution.materials).set(first, Buffer.from("other\n"));
    const gone = new Map([...execution.materials].filter(([name]) => name !== first));
    for (const materials of [others, gone]) {
      const given = { ...lacking(), materials };
      const { verdict, findings } = compareUnavailable(needing(), given, manifestText);
      expect([verdict, findings.map(about)]).toEqual([
        "bad",
        ["requires postgres", `material ${first}`],
      ]);
      expect(manifestText.split("\n")[(findings[1]?.source?.line ?? 0) - 1]).toContain(first);
    }
  });
});

test("a run with a missing requirement and inputs without digests is bad", () => {
  const fresh = { ...run, materials: run.materials.map(({ name }) => ({ name })) };
  const lacking = { materials: execution.materials, accepted: execution, reason: "no server" };
  const { verdict, findings } = compareUnavailable(fresh, lacking, manifestText);
  expect(verdict).toBe("bad");
  expect(findings).toHaveLength(1 + run.materials.length);
  expect(findings[1]).not.toHaveProperty("accepted");
  expect(findings[1]?.actual).toBe(run.materials[0]?.digest?.sha256);
});

describe("a second execution with varied settings", () => {
  const first = async () => ({
    once: compareExecution(run, execution, manifestText),
    execution,
  });

  test("keeps the verdict if it is identical", async () => {
    const { once } = await first();
    expect(compareSecondExecution(once, execution, { ...execution })).toBe(once);
  });

  test.for<readonly [string, () => Partial<Execution>, string]>([
    ["another product", () => ({ products: otherProduct() }), `process ${product}`],
    ["no product", () => ({ products: new Map() }), `process ${product}`],
    ["another stream", () => ({ stdout: Buffer.from("else\n") }), "process stdout.txt"],
    ["another exit status", () => ({ exitCode: 0 }), "exit yichus"],
    ["a file too many", () => ({ undeclared: ["more.txt"] }), "product more.txt"],
  ])("fails the run if it has %s", async ([, changed, expected]) => {
    const { once } = await first();
    const comparison = compareSecondExecution(once, execution, { ...execution, ...changed() });
    expect(comparison.verdict).toBe("fail");
    expect(comparison.findings.map(about)).toEqual([expected]);
    expect(comparison.run).toBe(once.run);
  });

  test("puts the location and both digests before the earlier findings", async () => {
    const { once } = await first();
    const before = {
      ...once,
      verdict: "bad",
      findings: [getFinding("material", "a.txt")],
    } as const;
    const second = { ...execution, products: otherProduct() };
    const { findings } = compareSecondExecution(before, execution, second);
    expect(findings.map(about)).toEqual([`process ${product}`, "material a.txt"]);
    expect(findings[0]).toMatchObject({
      differences: [{ pointer: "/explored/interleavings", before: '"6"', after: '"7"' }],
      differing: 1,
      accepted: run.products[0]?.digest?.sha256,
      actual: withDigests(run, second).products[0]?.digest?.sha256,
    });
  });

  test("may write the same undeclared file as the first", async () => {
    const { once } = await first();
    const both = { ...execution, undeclared: ["more.txt"] };
    expect(compareSecondExecution(once, both, both)).toBe(once);
  });

  function getFinding(part: Finding["part"], name: string): Finding {
    return createFinding("changed-input", part, name, "changed");
  }
});

describe("findDifferences", () => {
  const compareTexts = (before: string, after: string) =>
    findDifferences(Buffer.from(before), Buffer.from(after));

  test.for<readonly [string, string, number]>([
    ["a\nb\nc\n", "a\nx\nc\n", 2],
    ["a\n", "b\n", 1],
    ["a\nb\n", "a\nb\nc\n", 3],
    ["a\nb\n", "a\n", 2],
    ["a", "a\nb", 2],
  ])("locates the difference between %j and %j in line %d", ([before, after, line]) => {
    expect(compareTexts(before, after)).toEqual({ line, differences: [], differing: 0 });
  });

  test("lists the first twenty JSON differences, and counts all", () => {
    const [before, after] = [Array(25).fill(1), Array(25).fill(2)];
    const { line, differences, differing } = compareTexts(
      JSON.stringify(before),
      JSON.stringify(after),
    );
    expect([line, differing]).toEqual([1, 25]);
    expect(differences).toEqual(
      before.slice(0, 20).map((_, at) => ({ pointer: `/${at}`, before: "1", after: "2" })),
    );
  });

  test("omits the value of a side that lacks it", () => {
    expect(compareTexts("[1]", "[]").differences).toStrictEqual([{ pointer: "/0", before: "1" }]);
    expect(compareTexts("[]", "[1]").differences).toStrictEqual([{ pointer: "/0", after: "1" }]);
  });

  test("reports only the line if one text is not JSON", () => {
    expect(compareTexts("[1]", "[")).toEqual({ line: 1, differences: [], differing: 0 });
    expect(compareTexts("[", "[1]")).toEqual({ line: 1, differences: [], differing: 0 });
  });
});
