import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { settings } from "virtual:receipts/settings";
import type { Run, RunOutput } from "@receipts/formats/engine/manifest.ts";
import {
  decodeSandboxes,
  type Sandbox,
  sandboxesFileName,
} from "@receipts/formats/engine/sandboxes.ts";
import {
  findWithheldInputs,
  listWithheldOutputs,
  type WithheldInputs,
} from "receipts/privacy/withheld-inputs.ts";
import { failBuild } from "../reading/fail-build.ts";
import type { ReadBytes } from "../reading/results.ts";
import { createRunsReader, findRunOrFail, type PublishedRun } from "../reading/runs.ts";

/** Returns the bytes of a file, given its path relative to the manifest's directory. */
export const readInput: ReadBytes = (name) => {
  const file = path.join(settings.root, name);
  return existsSync(file) ? new Uint8Array(readFileSync(file)) : undefined;
};

/**
 * Reads a file like `readInput`, but resolves the prefix `artifacts/` to the directory in which the project stores its
 * outputs.
 */
const readStored: ReadBytes = (name) =>
  readInput(name.replace(/^artifacts\//, `${settings.artifacts}/`));

/** Reads an input or output for a page. Fails the build if it is a withheld output, which no page may show. */
export const readBytes: ReadBytes = (name) => {
  if (!getWithheldOutputs().includes(name)) return readStored(name);
  const advice =
    "To publish it, run `npx --no -- receipts accept ID --publish FILE` with its path in the project, or the name of a stream";
  return failBuild(undefined, `${name} is withheld, so no page can show it. ${advice}`);
};

/** Returns every run (a command listed in the manifest) of the project, with the result of its latest rerun. */
export const getPublishedRuns = createRunsReader((name) => {
  const bytes = readStored(name);
  return bytes === undefined ? undefined : new TextDecoder().decode(bytes);
});

/** Returns the sandbox in which a run was executed, or undefined if the run was not executed. */
export function getSandbox(id: string): Sandbox | undefined {
  return decodeSandboxes(new TextDecoder().decode(readBytes(`artifacts/${sandboxesFileName}`))).get(
    id,
  );
}

/** Returns the run with this id. Fails the build if there is none. */
export function getRunById(id: string, usage?: string): PublishedRun {
  return findRunOrFail(getPublishedRuns(), id, usage);
}

const withheldCache = new WeakMap<readonly PublishedRun[], WithheldInputs>();

/** Returns the inputs whose content must not be published. Git is queried only once for each version of the manifest. */
export function getWithheldInputs(): WithheldInputs {
  const publishedRuns = getPublishedRuns();
  const runs = publishedRuns.map(({ run }) => run);
  const withheld = withheldCache.get(publishedRuns) ?? findWithheldInputs(runs, settings.root);
  withheldCache.set(publishedRuns, withheld);
  return withheld;
}

const withheldOutputsCache = new WeakMap<readonly PublishedRun[], readonly string[]>();

function getWithheldOutputs(): readonly string[] {
  const publishedRuns = getPublishedRuns();
  const runs = publishedRuns.map(({ run }) => run);
  const withheld =
    withheldOutputsCache.get(publishedRuns) ?? listWithheldOutputs(runs, settings.root);
  withheldOutputsCache.set(publishedRuns, withheld);
  return withheld;
}

/** Splits the outputs of a run into those that pages may show and those that are withheld. */
export function splitOutputs({ id, products }: Run) {
  const isWithheld = ({ name }: RunOutput) =>
    getWithheldOutputs().includes(`artifacts/${id}/${name}`);
  return { shown: products.filter((it) => !isWithheld(it)), withheld: products.filter(isWithheld) };
}

/** Splits the streams of a run, such as `stdout.txt`, into those that pages may show and the recorded ones that are withheld. */
export function splitStreams({ id, byproducts }: Run) {
  const isWithheld = (name: string) => getWithheldOutputs().includes(`artifacts/${id}/${name}`);
  return {
    shown: ["stdout.txt", "stderr.txt"].filter((name) => !isWithheld(name)),
    withheld: byproducts.map(({ name }) => `${name}.txt`).filter(isWithheld),
  };
}
