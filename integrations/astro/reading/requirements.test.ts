import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { expect, onTestFinished, test } from "vitest";
import { findRequirementsFile } from "./requirements.ts";

test.for([
  ["python", ["."], "requirements.txt"],
  [".venv/bin/python3", [".", "posts"], "posts/requirements.txt"],
  ["python3.12", ["other"], undefined],
  ["node", ["."], undefined],
] as const)("a run of %s with requirements in %j refers to %s", ([program, places, expected]) => {
  const root = mkdtempSync(path.join(tmpdir(), "requirements-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const place of places) {
    mkdirSync(path.join(root, place), { recursive: true });
    writeFileSync(path.join(root, place, "requirements.txt"), "");
  }
  const run = { directory: "posts/tides", command: [program] } as unknown as Run;
  expect(findRequirementsFile(run, root)).toBe(expected);
});
