import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { hasManifest } from "./correction-notes.ts";

test.each([
  ["no file", undefined, false],
  ["another tool's file", '{"version": 1, "routes": []}', false],
  ["a manifest", '{"schema": "receipts.manifest/1", "runs": []}', true],
  ["a damaged manifest", '{"schema": "receipts.manifest/7",\n<<<<<<< HEAD', true],
])("hasManifest recognizes %s", (_description, text, expected) => {
  const root = mkdtempSync(path.join(os.tmpdir(), "manifest-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  if (text !== undefined) writeFileSync(path.join(root, "deploy-manifest.json"), text);
  expect(hasManifest(root)).toBe(expected);
});
