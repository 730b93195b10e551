import type { Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { noRequirements } from "./requirements.ts";
import { rerunOne } from "./rerun-all.ts";
import { nothingProvided, programsOf } from "./starting/provided.ts";

test("a run whose result depends on its surroundings fails in strange ones alone, and says so", async () => {
  const run: Run = {
    id: "test/zone",
    title: { en: "Zone" },
    directory: "formats",
    command: ["sh", "-c", "echo $TZ"],
    exitCode: 0,
    materials: [],
    products: [],
    byproducts: [{ name: "stdout" }, { name: "stderr" }],
    requires: [],
    pages: [],
  };
  const programs = await programsOf([run], nothingProvided);
  const context = { programs, requirements: noRequirements(), text: "", twice: false };
  const plain = await rerunOne(run, context);
  expect(plain.execution?.stdout.toString()).toBe("UTC\n");
  const { judged } = await rerunOne(plain.judged.row, { ...context, elsewhere: true });
  expect(judged.verdict).toBe("fail");
  expect(judged.findings.map(({ name, message }) => `${name} ${message}`)).toContainEqual(
    expect.stringContaining("stdout.txt differs at line 1 in a second execution"),
  );
});
