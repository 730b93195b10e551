import { readFileSync } from "node:fs";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { summarizeRecording } from "receipts/presentation/runs.ts";
import { expect, test } from "vitest";
import { outputLineMessages } from "../i18n/en/output-line.ts";
import { formatRecordingNote } from "./recording-note.ts";

const manifest = new URL("../../deploy-manifest.json", import.meta.url);
const [anyRun] = decodeManifest(readFileSync(manifest, "utf8")).runs;

test.for([
  ["recorded", [], /repeats it\. The code .* not changed since\.$/, /変わっていません。$/],
  ["recorded", ["a.ts"], /has changed since: 1 input differs\.$/, /1件が変わっています。$/],
  ["recorded", ["a.ts", "b.ts"], /has changed since: 2 inputs differ\.$/, /2件が変わっています。$/],
  ["unavailable", [], /repeats it\.$/, /計測し直しません。$/],
] as const)(
  "the note of a recording with the verdict %s and the changed inputs %j gives its date, and only the changes that are known",
  ([verdict, names, english, japanese]) => {
    if (anyRun === undefined) throw new Error("the manifest has no run");
    const summary = summarizeRecording(
      {
        run: { ...anyRun, recorded: { date: "2026-03-04" } },
        verdict,
        findings: names.map((name) => ({
          code: "changed-input",
          part: "material",
          name,
          message: "",
          differences: [],
          differing: 0,
        })),
      },
      [],
    );
    const { en, ja } = outputLineMessages;
    expect(formatRecordingNote(summary, en)).toContain("measured once, on 2026-03-04,");
    expect(formatRecordingNote(summary, en)).toMatch(english);
    expect(formatRecordingNote(summary, ja)).toContain("2026-03-04に1回だけ");
    expect(formatRecordingNote(summary, ja)).toMatch(japanese);
  },
);
