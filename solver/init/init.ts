import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { CannotRun, type World } from "@receipts/command-line/world.ts";
import { whyNot } from "@receipts/disk/why.ts";
import { filesOf, type templateNames } from "./templates.ts";

type Options = {
  readonly template: (typeof templateNames)[number];
  readonly folder: string | undefined;
};

/** Makes a working folder from a template. A file that is there already stops it before anything is written. */
export function init({ template, folder = template }: Options, { write, out }: World): number {
  const files = Array.from(filesOf(template), ([name, text]) => ({
    path: join(folder, name),
    text,
  }));
  const taken = files.find(({ path }) => existsSync(path));
  if (taken !== undefined) {
    throw new CannotRun(
      `${taken.path} already exists. Choose another directory: yichus init ${template} --folder mine`,
    );
  }
  try {
    mkdirSync(folder, { recursive: true });
  } catch (error) {
    throw new CannotRun(`${folder}: cannot be created: ${whyNot(error)}.`);
  }
  write(files);
  out(
    `${files.map(({ path }) => `${path}\n`).join("")}\nNext steps:\n  cd ${folder}\n  yichus admit . --batch batch.csv --state balances.csv --explain\n`,
  );
  return 0;
}
