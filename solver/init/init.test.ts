import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { memoryFiles } from "@receipts/command-line/memory-files.ts";
import { afterAll, expect, test } from "vitest";
import { hunt } from "../admission/hunt/hunt.ts";
import { withOwn } from "../admission/judge.ts";
import { compile } from "../bosatsu/compile.ts";
import { format } from "../bosatsu/format/format.ts";
import { admit } from "../index.ts";
import { yichusOver } from "../tasks/yichus.testing.ts";
import { filesOf, templateNames } from "./templates.ts";
import { watching } from "./watch.ts";

test.each(templateNames)(
  "the template %s decides, leaves out, tests, and does not drift",
  async (name) => {
    const files = filesOf(name);
    const file = (path: string) => ({ path, text: files.get(path) ?? "" });
    const program = file(`${name}.bosatsu`);
    expect(format(program)).toMatchObject({ ok: true, text: program.text });
    const answer = await admit({
      sources: [program],
      batch: file("batch.csv"),
      state: file("balances.csv"),
      nextState: "after.csv",
    });
    if (!answer.ok) throw new Error(answer.printed);
    const verdicts = new Set(answer.decisions.map(({ verdict }) => verdict));
    expect(verdicts).toEqual(new Set(["admitted", "deferred"]));
    expect(answer).toMatchObject({ isClean: true });
    const compilation = compile([program]);
    const options = { runs: 200, seed: 1, searchBound: 8 };
    const hunted = hunt(withOwn(compilation, [program]), options);
    expect(hunted).toMatchObject({ found: undefined, skipped: [] });
    expect(hunted.ran).toBeGreaterThan(20);
    const tested = await yichusOver(
      Object.fromEntries(files),
      "test",
      ...[...files.keys()].slice(0, 2),
    );
    expect(tested).toMatchObject({ status: 0 });
  },
);

const folder = mkdtempSync(join(tmpdir(), "watched-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("what is watched is done again after a save", async () => {
  const path = join(folder, "batch.csv");
  writeFileSync(path, "1");
  const seen: string[] = [];
  const stopped = new Error("seen twice");
  const world = { files: memoryFiles([]), error: () => undefined };
  const ended = watching([path], world, async () => {
    seen.push(readFileSync(path, "utf8"));
    if (seen.length === 2) throw stopped;
    writeFileSync(path, "2");
  });
  await expect(ended).rejects.toBe(stopped);
  expect(seen).toEqual(["1", "2"]);
});
