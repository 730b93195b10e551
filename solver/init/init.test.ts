import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createMemoryFiles } from "@receipts/command-line/memory-files.ts";
import { afterAll, expect, test } from "vitest";
import { withUserPackages } from "../admission/decide-batch.ts";
import { huntForDrift } from "../admission/hunt/hunt.ts";
import { compile } from "../bosatsu/compile.ts";
import { format } from "../bosatsu/format/format.ts";
import { runYichus } from "../commands/yichus.testing.ts";
import { admit } from "../index.ts";
import { getTemplateFiles, templateNames } from "./templates.ts";
import { watchAndRun } from "./watch.ts";

test.each(templateNames)(
  "the %s project template admits and defers operations, passes its own tests, and has handlers that match its specification",
  async (name) => {
    const files = getTemplateFiles(name);
    const file = (path: string) => ({ path, text: files.get(path) ?? "" });
    const program = file(`${name}.bosatsu`);
    expect(format(program)).toMatchObject({ ok: true, value: program.text });
    const result = await admit({
      sources: [program],
      batch: file("batch.csv"),
      state: file("balances.csv"),
      nextState: "after.csv",
    });
    if (!result.ok) throw new Error(result.printed);
    const verdicts = new Set(result.decisions.map(({ verdict }) => verdict));
    expect(verdicts).toEqual(new Set(["admitted", "deferred"]));
    expect(result).toMatchObject({ isClean: true });
    const compilation = compile([program]);
    const options = { runs: 200, seed: 1, searchBound: 8 };
    const huntResult = huntForDrift(withUserPackages(compilation, [program]), options);
    expect(huntResult).toMatchObject({ counterexample: undefined, skippedHandlers: [] });
    expect(huntResult.batchesExecuted).toBeGreaterThan(20);
    const testRun = await runYichus(
      Object.fromEntries(files),
      "test",
      ...[...files.keys()].slice(0, 2),
    );
    expect(testRun).toMatchObject({ status: 0 });
  },
);

const directory = mkdtempSync(join(tmpdir(), "watched-"));
afterAll(() => rmSync(directory, { recursive: true }));

test("watch reruns the task after a watched file is saved", async () => {
  const path = join(directory, "batch.csv");
  writeFileSync(path, "1");
  const contentsRead: string[] = [];
  const stopSignal = new Error("seen twice");
  const context = { files: createMemoryFiles([]), error: () => undefined };
  const watchPromise = watchAndRun([path], context, async () => {
    contentsRead.push(readFileSync(path, "utf8"));
    if (contentsRead.length === 2) throw stopSignal;
    writeFileSync(path, "2");
  });
  await expect(watchPromise).rejects.toBe(stopSignal);
  expect(contentsRead).toEqual(["1", "2"]);
});
