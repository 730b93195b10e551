import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";

/** An edit to one file of a site: its kind, the file's path, and the text to replace. */
export type Forgery = readonly [kind: string, name: string, from: string | RegExp, to: string];

/** Edits a file and its digest in `execution.json`, as a forger would. `copyPath` is the directory of that document. */
export function forgeFile(site: string, [, name, from, to]: Forgery, copyPath = ""): void {
  const [file, executionFile] = [
    path.join(site, name),
    path.join(site, copyPath, "execution.json"),
  ];
  const original = readFileSync(file);
  // Latin-1 keeps every byte of a binary file.
  const forged = Buffer.from(original.toString("latin1").replace(from, to), "latin1");
  if (forged.equals(original)) throw new Error(`${name} has no ${from}`);
  const execution = JSON.parse(readFileSync(executionFile, "utf8"));
  const files: { name: string }[] = execution.site?.files ?? execution.files;
  const entry = files.find((each) => each.name === name);
  if (entry === undefined) throw new Error(`execution.json does not list ${name}`);
  const sha256 = createHash("sha256").update(forged).digest("hex");
  Object.assign(entry, { digest: { sha256 }, bytes: forged.length });
  writeFileSync(file, forged);
  writeFileSync(executionFile, JSON.stringify(execution));
}
