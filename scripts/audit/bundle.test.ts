import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { inRoot } from "../common/paths.ts";
import { auditorFile, bundleAuditor } from "./bundle.ts";

test("the committed audit.mjs matches its sources (regenerate it with `node scripts/generate/auditor.ts`)", async () => {
  expect(readFileSync(auditorFile, "utf8")).toBe(await bundleAuditor());
});

test("audit.mjs keeps its doc comments and does not mention this site's own programs", () => {
  const text = readFileSync(auditorFile, "utf8");
  expect(text).toContain("/** Compares one file with every claim about it. */");
  expect(text).not.toMatch(/yichus|evenly|second_opinion/);
});

test("audit.mjs still has every export of its released version", async () => {
  const listExports = async (file: string) => Object.keys(await import(pathToFileURL(file).href));
  const released = await listExports(inRoot("tests/release/fixtures/0.2.0/published/audit.mjs"));
  expect(released).toContain("audit");
  expect(await listExports(auditorFile)).toEqual(expect.arrayContaining(released));
});
