import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { writeCorrections } from "receipts/corrections/corrections-file.ts";
import { builtInMessages } from "receipts/presentation/language/messages.ts";
import { expect, onTestFinished, test } from "vitest";
import { addCorrectionNotes, hasManifest } from "./correction-notes.ts";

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

const run: Run = {
  id: "rides",
  title: { en: "Rides" },
  directory: ".",
  command: ["true"],
  exitCode: 0,
  materials: [],
  products: [],
  byproducts: [{ name: "stdout" }],
  requires: [],
  pages: ["post"],
};
const correction = {
  date: "2027-01-02",
  reason: { en: "Sundays were missing.", ja: "日曜日が抜けていました。" },
  commit: "",
  outputs: [{ name: "stdout.txt", hasOtherChanges: true }],
  valueCount: 0,
  values: [],
};
const notes = {
  en: "Corrected after publication January 2, 2027 Sundays were missing.",
  ja: "公開後の訂正 2027年1月2日 日曜日が抜けていました。",
};

test.each([
  ["en", "ja"],
  ["ja", "en"],
] as const)(
  "a note's title, date and reason are in its page's language, if the default is %s",
  (first, second) => {
    const root = mkdtempSync(path.join(os.tmpdir(), "notes-"));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const languages = [
      { code: first, prefix: "" },
      { code: second, prefix: `${second}/` },
    ] as const;
    const pages = languages.map(({ prefix }) => path.join(root, "dist", prefix, "post.html"));
    mkdirSync(path.join(root, "dist", second), { recursive: true });
    for (const page of pages) writeFileSync(page, "<h1></h1>");
    writeCorrections(run.id, [correction], root);
    const settings = { root, path: "receipts", languages, messagesByLanguage: builtInMessages };
    addCorrectionNotes(path.join(root, "dist"), settings, [run]);
    const texts = pages.map((page) =>
      readFileSync(page, "utf8")
        .replaceAll(/(?:<[^>]*>\s*)+/g, " ")
        .trim(),
    );
    expect(texts).toEqual([notes[first], notes[second]]);
  },
);
