import path from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { SchemaMismatch } from "@receipts/formats/json/schema-problems.ts";
import { audit, sha256Of } from "receipts/audit/standalone/index.ts";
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

const manifest: FuzzSubject = {
  name: "manifest decoder",
  inputs: mutatedTexts([manifestText]),
  quickRuns: 600,
  check: (text) => {
    try {
      const { runs } = decodeManifest(text);
      const names = runs.flatMap(({ id, directory, materials, products }) => [
        id,
        directory,
        ...[...materials, ...products].map(({ name }) => name),
      ]);
      for (const name of names) {
        assertThat(
          path.posix.join("/folder", name).startsWith("/folder/"),
          `${name} escapes its directory`,
        );
      }
      return "taken";
    } catch (error) {
      const isKnown =
        error instanceof SchemaMismatch ||
        (error instanceof SyntaxError && /^\d+:\d+: /.test(error.message)) ||
        (error instanceof Error && error.message.startsWith("duplicate run ID "));
      assertThat(isKnown, String(error));
      return "refused";
    }
  },
};

/** A published copy of two files, one of which was corrupted in transit. */
const damagedCopy: FuzzSubject = {
  name: "audit of a damaged copy",
  inputs: mutatedTexts([manifestText]),
  quickRuns: 300,
  check: async (text) => {
    const sums = `${await sha256Of(toBytes(manifestText))}  deploy-manifest.json\n`;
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
    return isReported ? "refused" : "taken";
  },
};

function toBytes(text: string): Uint8Array<ArrayBuffer> {
  return new TextEncoder().encode(text);
}

const fragment: FuzzSubject = {
  name: "fragment of the workbench",
  inputs: mutatedTexts([
    "w1:n=24&hot=100&seed=7&parity=1&bound=8&edit=credit-twice",
    "w1:spec=SyxNSczLLMlMLVYw1DcEAA&batch=izbQUYgFAA",
    "w1:",
  ]),
  quickRuns: 400,
  check: async (text) => {
    const decoded = await decodeFragment(text);
    return decoded.tag === "shared" ? "taken" : "refused";
  },
};

const scheduleFragment: FuzzSubject = {
  name: "fragment of a schedule",
  inputs: mutatedTexts(["#lost-update:3", "#a:0"]),
  quickRuns: 1000,
  check: (text) => {
    const position = parseStepFragment(text);
    if (position === undefined) return "refused";
    assertThat(
      /^[a-z0-9-]+$/.test(position.schedule) && Number.isSafeInteger(position.step),
      "invalid schedule or step",
    );
    return "taken";
  },
};

export const publishingSubjects: readonly FuzzSubject[] = [
  manifest,
  damagedCopy,
  fragment,
  scheduleFragment,
];
