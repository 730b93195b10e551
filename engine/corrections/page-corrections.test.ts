import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import type { Correction } from "@receipts/formats/engine/corrections.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { escapeHtml } from "@receipts/formats/text/escape-html.ts";
import { expect, onTestFinished, test } from "vitest";
import { builtInMessages } from "../presentation/language/messages.ts";
import type { NumberFormat } from "../results/figure-format.ts";
import {
  type MarkAttributes,
  markAttribute,
  markFigure,
  markTable,
  markText,
} from "../results/marks.ts";
import { readComponentTable } from "../results/result-table.ts";
import { getResultValue } from "../results/result-value.ts";
import { findChangedValues, undoValues } from "./changed-values.ts";
import { getCorrectionsPath, readCorrections, writeCorrections } from "./corrections-file.ts";
import { loadCorrections } from "./history.ts";
import { insertNote } from "./note.ts";
import { findPageCorrections, type Page } from "./page-corrections.ts";

/** Renders a part of an output, as a component does. */
type View = (output: string, text: string) => string;

const element = (name: string, attributes: MarkAttributes, content: string) =>
  `<${name} ${markAttribute}="${escapeHtml(attributes[markAttribute])}">${content}</${name}>`;

const figure =
  (pointer: string, format?: NumberFormat): View =>
  (output, text) => {
    const value = Object(getResultValue(output, Buffer.from(text), pointer)).value;
    const mark = markFigure({ run: "a", output, pointer, value, language: "en", format });
    return element("a", mark.attributes, mark.text);
  };

const lines =
  (first: number, last = first): View =>
  (output, text) => {
    const attributes = markText({ kind: "stream", run: "a", output, lines: [first, last] });
    const shown = text.split("\n").slice(first - 1, last);
    return element("samp", attributes, shown.join("\n"));
  };

const table =
  (count: number, ...names: string[]): View =>
  (output, text) => {
    const columns = names.map((name) => [name, name] as const);
    const [headers = [], ...all] = readComponentTable(output, Buffer.from(text), { columns });
    const source = { run: "a", output, columns, headers, rowCount: all.length, language: "en" };
    const { rows, attributes } = markTable({ ...source, rows: all.slice(0, count) });
    const content = [headers, ...rows].map((cells) => `<tr><td>${cells.join("<td>")}`);
    return element("table", attributes, content.join(""));
  };

const marker: View = (output, text) =>
  `<!-- receipts a ${output} /n -->${JSON.parse(text).n}<!-- /receipts -->`;
const picture: View = (output) => `<img src="/receipts/artifacts/a/${output}">`;

const createRun = (id: string, output: string, fields: Partial<Run> = {}): Run => ({
  id,
  title: { en: id },
  directory: ".",
  command: ["true"],
  exitCode: 0,
  materials: [],
  products: output === "stdout.txt" ? [] : [{ name: output, mediaType: "text/plain" }],
  byproducts: [{ name: "stdout" }],
  requires: [],
  pages: [],
  ...fields,
});

function createRoot(): string {
  const root = fs.mkdtempSync(path.join(os.tmpdir(), "receipts-corrections-"));
  onTestFinished(() => fs.rmSync(root, { recursive: true }));
  return root;
}

function correct(output: string, before: string, after: string, at: number): Correction {
  const values = [...findChangedValues(output, { text: before }, { text: after })];
  const hasOtherChanges = undoValues(output, after, values).text !== before;
  const outputs = [{ name: output, hasOtherChanges }];
  return {
    date: `2027-01-0${at}`,
    reason: "Why.",
    commit: "",
    outputs,
    valueCount: values.length,
    values,
  };
}

type Options = {
  readonly runs?: readonly Run[];
  readonly page?: Partial<Page>;
  readonly edit?: (correction: Correction, at: number) => Correction;
};

/** Returns a page's quotations for each correction. A version that starts with `!` comes from a plain `accept`. */
function quote(output: string, versions: readonly string[], view: View, options: Options = {}) {
  const { runs = [createRun("a", output)], page, edit = (each) => each } = options;
  const root = createRoot();
  const texts = versions.map((text) => text.replace(/^!/, ""));
  const corrections = texts.flatMap((text, at) =>
    at === 0 || versions[at] !== text ? [] : correct(output, texts[at - 1] ?? "", text, at),
  );
  writeCorrections("a", corrections.map(edit), root);
  const present = texts.at(-1) ?? "";
  fs.writeFileSync(path.join(root, "accepted/a", output), present);
  const html = view(output, present);
  const shown = { html, language: "en", path: "post", runId: undefined, ...page };
  return findPageCorrections(shown, loadCorrections(runs, root), runs).map(({ quotations }) =>
    quotations.map(({ label, before, after }) => `${label} ${before} → ${after}`.trim()).join("; "),
  );
}

const [text, json, csv] = ["stdout.txt", "a.json", "a.csv"];
const staff = (ann: string, bo: string) => `name,days,pay\nAnn,${ann}\nBo,${bo}\n`;
const records = (...rows: string[]) =>
  `[${rows.map((row) => row.replace(/(\w+) (.*)/, '{"name": "$1", "n": $2}')).join()}]`;

// biome-ignore format: one case per line
test.for<[string, string, string[], View, string[]]>([
  ["a line", text, ["total 565", "total 655"], lines(1), ["total 565 → total 655"]],
  ["an aligned, grouped number", text, ["n   999 kg", "n 1,005 kg"], lines(1), ["n   999 kg → n 1,005 kg"]],
  ["two corrections, newest first", text, ["565", "655", "661"], figure("/0"), ["655 → 661", "565 → 655"]],
  ["a line that has moved", text, ["n 565", "n 655", "!new\nn 655"], lines(2), ["n 565 → n 655"]],
  ["a figure in its format", json, ['{"n": 999.04}', '{"n": 1220.333}'], figure("/n", { maximumFractionDigits: 1 }), ["999 → 1,220.3"]],
  ["a number as it is written", json, ['{"n": 1.10}', '{"n": 9007199254740993}'], figure("/n"), ["1.10 → 9007199254740993"]],
  ["one value of printed JSON", text, ['{"n":1,"pin":77}', '{"n":2,"pin":78}'], figure("/n"), ["1 → 2"]],
  ["a marker", json, ['{"n": 1, "pin": 77}', '{"n": 2, "pin": 78}'], marker, ["1 → 2"]],
  ["only the shown lines", text, ["n 1\npin 77", "n 2\npin 78"], lines(1), ["n 1 → n 2"]],
  ["only the shown one of two equal lines", text, ["77\n1", "5\n5"], figure("/1"), ["1 → 5"]],
  ["only the shown cells", csv, [staff("7,99", "3,77"), staff("8,100", "4,78")], table(1, "name", "days"), ["Ann · days 7 → 8"]],
  ["a cell of JSON records", json, [records("Ann 1.5", "Bo 2"), records("Ann 1.25", "Bo 2")], table(2, "name", "n"), ["Ann · n 1.5 → 1.25"]],
  ["no note for a value that is not shown", json, ['{"n": 1, "pin": 77}', '{"n": 1, "pin": 78}'], figure("/n"), []],
  ["no note for a change that rounding hides", json, ['{"n": 1.01}', '{"n": 1.02}'], figure("/n", { maximumFractionDigits: 1 }), []],
  ["nothing of a changed word", text, ["Ann 77", "Bo 78"], lines(1), [""]],
  ["nothing of a name with digits", text, ["user77", "user78"], lines(1), [""]],
  ["nothing of a removed line", text, ["pin 77\npin 1", "pin 2"], lines(1), [""]],
  ["nothing of a removed number", text, ["1,2,77123", "1,3"], lines(1), [""]],
  ["nothing of lines that changed places", text, ["77\n1", "2\n77"], lines(1), [""]],
  ["nothing of a replaced record", json, [records("Ann 77"), records("Bo 5")], figure("/0/n"), [""]],
  ["nothing of a removed item", json, ["[77, 5]", "[5]"], figure("/0"), [""]],
  ["nothing of a picture", "a b.svg", ["<svg/>", "<svg></svg>"], () => picture("a%20b.svg", ""), [""]],
  ["no value that a plain accept replaced", text, ["565", "77", "!81"], figure("/0"), [""]],
  ["no such value after a later correction", text, ["565", "77", "!81", "82"], figure("/0"), ["81 → 82", ""]],
  ["no line that a plain accept removed", text, ["77\n5", "5\n5", "!5"], figure("/0"), [""]],
  ["no record that a plain accept removed", json, [records("Ann 77", "Bo 5"), records("Ann 5", "Bo 5"), `!${records("Bo 5")}`], figure("/0/n"), [""]],
  ["nothing if the page differs from its mark", text, ["77", "5"], (output) => figure("/0")(output, "6"), [""]],
])("a page quotes %s", ([, output, versions, view, expected]) => {
  expect(quote(output, versions, view)).toEqual(expected);
});

const secret = { environment: [{ name: "KEY", digest: { sha256: "0".repeat(64) } }] };
const withheld: Partial<Run> = { materials: [{ name: "pay.csv", publish: "name" }] };
const reads = (name: string, from?: string) => ({ materials: [{ name, from }] });

// biome-ignore format: one case per line
test.for<[string, Options]>([
  ["the run has a secret variable", { runs: [createRun("a", text, secret)] }],
  ["the run has a withheld input", { runs: [createRun("a", text, withheld)] }],
  ["the run reads such a run through a third", { runs: [createRun("a", text, reads("b.csv", "b")), createRun("b", "b.csv", reads("c.csv", "c")), createRun("c", "c.csv", secret)] }],
  ["the run reads the accepted copy of such a run", { runs: [createRun("a", text, reads("accepted/b/stdout.txt")), createRun("b", text, withheld)] }],
  ["the page is the run's own", { page: { runId: "a" } }],
  ["the manifest lists the page, which has no mark", { runs: [createRun("a", text, { pages: ["post"] })], page: { html: "" } }],
  ["the author has deleted the later values", { edit: (each, at) => (at === 0 ? each : { ...each, values: [] }) }],
  ["the author has blanked them", { edit: (each) => ({ ...each, values: each.values.map((it) => ({ ...it, before: "***" })) }) }],
])("a note has only its days and reasons if %s", ([, options]) => {
  expect(quote(text, ["565", "655", "661"], figure("/0"), options)).toEqual(["", ""]);
});

test.for([
  "<body><h1>Site</h1><main><article><header><h1>A</h1><p>Lede</p></header>@<p>B",
  "<body><header><h1>Site</h1></header><main><h1>A</h1>@<p>B",
  '<script>"<h1></h1>"</script><!-- </h1> --><body title="</h1>"><H1>A</H1>@',
  '<!doctype html><body class="a>b">@<p>B',
])("a note, whose reason stays text, goes to the @ of %s", (page) => {
  const corrections = [{ date: "2027-01-02", reason: "<b> $& <!-- receipts", quotations: [] }];
  const html = insertNote(page.replace("@", ""), corrections, "ja", builtInMessages.en);
  expect(html.replace(/<div class.*<\/ul><\/div>/, "@")).toBe(page);
  expect(html).toContain("2027年1月2日</time> <div><p>&lt;b&gt; $&amp; &lt;!-- receipts</p>");
});

test.for([
  ["[1,\n]", /json:\d+:\d+: /],
  ["{\n<<<<<<< HEAD\n", /json:2: the file has a merge conflict/],
  ['{"schema": "receipts.corrections/1", "corrections": [{}]}', /json: \/corrections\/0\/date: /],
] as const)("the corrections %j are refused", ([content, message]) => {
  const root = createRoot();
  writeCorrections("a", [], root);
  fs.writeFileSync(path.join(root, getCorrectionsPath("a")), content);
  expect(() => readCorrections("a", [], root)).toThrow(message);
});
