import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { settings } from "virtual:receipts/settings";
import {
  decodeSandboxes,
  type Sandbox,
  sandboxesName,
} from "@receipts/formats/engine/sandboxes.ts";
import { type WithheldInputs, withheldInputs } from "receipts/privacy/withheld-inputs.ts";
import type { ReadBytes } from "../reading/results.ts";
import { namedRun, runsReader, type ShownRun } from "../reading/runs.ts";

/** Returns the bytes of a file by its path from the folder of the manifest. */
export const readInput: ReadBytes = (name) => {
  const file = path.join(settings.root, name);
  return existsSync(file) ? new Uint8Array(readFileSync(file)) : undefined;
};

/** Like `readInput`, but `artifacts/` stands for the directory in which the project keeps its outputs. */
export const readBytes: ReadBytes = (name) =>
  readInput(name.replace(/^artifacts\//, `${settings.artifacts}/`));

/** Returns every run of the project. */
export const shownRuns = runsReader((name) => {
  const bytes = readBytes(name);
  return bytes === undefined ? undefined : new TextDecoder().decode(bytes);
});

/** Returns the sandbox in which a run was executed; undefined if it was not executed. */
export function sandboxOf(id: string): Sandbox | undefined {
  return decodeSandboxes(new TextDecoder().decode(readBytes(`artifacts/${sandboxesName}`))).get(id);
}

/** Returns the run called `id`. Stops the build where there is none. */
export function runNamed(id: string, where?: string): ShownRun {
  return namedRun(shownRuns(), id, where);
}

const withheldOfRuns = new WeakMap<readonly ShownRun[], WithheldInputs>();

/** Returns the project's withheld inputs. Git is asked once for each version of the manifest. */
export function withheldHere(): WithheldInputs {
  const shown = shownRuns();
  const runs = shown.map(({ run }) => run);
  const withheld = withheldOfRuns.get(shown) ?? withheldInputs(runs, settings.root);
  withheldOfRuns.set(shown, withheld);
  return withheld;
}
