import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { printLine } from "@receipts/command-line/terminal.ts";
import { encodeManifest } from "@receipts/formats/engine/manifest.ts";
import { writeIgnoreRules } from "../accept/ignored-files.ts";
import { disableLineEndingConversion } from "../add/git-attributes.ts";
import { manifestPath, workDirectory } from "../project.ts";

const nextSteps = `
Next, add a run: an ID, then the command whose result you want to publish.

  receipts add cities/people -- python3 people.py cities.csv

Accept its result with \`receipts accept\`. After that, \`receipts rerun\` fails if the result changes.`;

/** Creates a project in the working directory: an empty manifest, a work directory, and rules for git. */
export async function init(): Promise<number> {
  const directory = process.cwd();
  const manifest = path.join(directory, manifestPath);
  if (existsSync(manifest)) throw new CannotRunError(`init: ${manifestPath} already exists.`);
  await writeFile(manifest, encodeManifest({ schema: "receipts.manifest/1", runs: [] }), {
    flag: "wx",
  });
  await mkdir(path.join(directory, workDirectory), { recursive: true });
  printLine(`created  ${manifestPath}`);
  for (const line of writeIgnoreRules(directory)) printLine(line);
  for (const line of disableLineEndingConversion(directory)) printLine(line);
  printLine(nextSteps);
  return 0;
}
