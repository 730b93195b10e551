import path from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { SchemaMismatch } from "@receipts/formats/json/schema-problems.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { audit } from "receipts/audit/standalone/index.ts";
import { markAttribute, markFigure } from "receipts/results/marks.ts";
import { compareFigure } from "../../engine/audit/standalone/compare-figure.ts";
import { findFigures } from "../../engine/audit/standalone/find-figures.ts";
import { parseStepFragment } from "../../site/islands/interleaving/step-fragment.ts";
import { decodeFragment } from "../../site/islands/workbench/fragment.ts";
import { readRepositoryFile } from "./corpus.ts";
import { mutatedTexts } from "./mutate.ts";
import { assertThat, type FuzzSubject } from "./subject.ts";

/** The manifest with only its first runs, so that mutations hit the parts that are decoded. */
const manifestText = JSON.stringify(
  { ...JSON.parse(readRepositoryFile("deploy-manifest.json")), runs: readFirstRuns() },
  null,
  2,
);

function readFirstRuns(): readonly unknown[] {
  return JSON.parse(readRepositoryFile("deploy-manifest.json")).runs.slice(0, 3);
}

const manifestSubject: FuzzSubject = {
  name: "manifest decoder",
  inputs: mutatedTexts([manifestText]),
  testRunCount: 600,
  check: (text) => {
    try {
      const { runs } = decodeManifest(text);
      const names = runs.flatMap(({ id, directory, materials: inputs, products: outputs }) => [
        id,
        directory,
        ...[...inputs, ...outputs].map(({ name }) => name),
      ]);
      for (const name of names) {
        assertThat(
          path.posix.join("/folder", name).startsWith("/folder/"),
          `${name} escapes its directory`,
        );
      }
      return "accepted";
    } catch (error) {
      const isExpectedError =
        error instanceof SchemaMismatch ||
        (error instanceof SyntaxError && /^\d+:\d+: /.test(error.message)) ||
        (error instanceof Error && error.message.startsWith("duplicate run ID "));
      assertThat(isExpectedError, String(error));
      return "rejected";
    }
  },
};

/** A published copy of two files, one of which was corrupted in transit. */
const damagedCopySubject: FuzzSubject = {
  name: "audit of a damaged copy",
  inputs: mutatedTexts([manifestText]),
  testRunCount: 300,
  check: async (text) => {
    const sums = `${await sha256Hex(toBytes(manifestText))}  deploy-manifest.json\n`;
    const files = new Map([
      ["deploy-manifest.json", text],
      ["SHA256SUMS", sums],
    ]);
    const { status, problems } = await audit({
      address: "memory",
      read: async (name) => {
        assertThat(!name.includes(".."), `${name} was requested`);
        const content = files.get(name);
        return content === undefined ? undefined : toBytes(content);
      },
    });
    assertThat(
      status !== 0 && problems.every(({ sentence: message }) => message !== ""),
      "no problem was reported",
    );
    const isReported = problems.some(
      ({ name, kind }) => name === "deploy-manifest.json" && kind === "changed",
    );
    assertThat(isReported === (text !== manifestText), `the change was reported: ${isReported}`);
    return isReported ? "rejected" : "accepted";
  },
};

const { attributes } = markFigure({
  run: "a",
  output: "a.csv",
  pointer: "/0/n",
  value: 7552,
  language: "en",
  format: {},
});

const markedPageSubject: FuzzSubject = {
  name: "figures of a page",
  inputs: mutatedTexts([
    `<title>A</title><p class=a><a ${markAttribute}='${attributes[markAttribute]}'>7,5&#53;2</a><script>"<a>"</script>`,
    "<p>We have <!-- receipts a a.csv /0/n -->7552<!-- /receipts --> rows.</p>",
  ]),
  testRunCount: 300,
  check: (text) => {
    const shows = (value: number) =>
      findFigures(text).some(
        (figure) => compareFigure(figure, toBytes(`n\n${value}\n`)) === "same",
      );
    assertThat(!shows(3148), "a figure matches another value");
    return shows(7552) ? "accepted" : "rejected";
  },
};

function toBytes(text: string): Uint8Array<ArrayBuffer> {
  return new TextEncoder().encode(text);
}

const workbenchFragmentSubject: FuzzSubject = {
  name: "fragment of the workbench",
  inputs: mutatedTexts([
    "w1:n=24&hot=100&seed=7&parity=1&bound=8&edit=credit-twice",
    "w1:spec=SyxNSczLLMlMLVYw1DcEAA&batch=izbQUYgFAA",
    "w1:",
  ]),
  testRunCount: 400,
  check: async (text) => {
    const decoded = await decodeFragment(text);
    return decoded.tag === "shared" ? "accepted" : "rejected";
  },
};

const scheduleFragmentSubject: FuzzSubject = {
  name: "fragment of a schedule",
  inputs: mutatedTexts(["#lost-update:3", "#a:0"]),
  testRunCount: 1000,
  check: (text) => {
    const position = parseStepFragment(text);
    if (position === undefined) return "rejected";
    assertThat(
      /^[a-z0-9-]+$/.test(position.schedule) && Number.isSafeInteger(position.step),
      "invalid schedule or step",
    );
    return "accepted";
  },
};

export const publishingSubjects: readonly FuzzSubject[] = [
  manifestSubject,
  damagedCopySubject,
  markedPageSubject,
  workbenchFragmentSubject,
  scheduleFragmentSubject,
];
