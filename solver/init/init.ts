import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { CannotRunError, type CommandContext } from "@receipts/command-line/context.ts";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import { getTemplateFiles, type templateNames } from "./templates.ts";

type InitOptions = {
  readonly template: (typeof templateNames)[number];
  readonly folder: string | undefined;
};

/** Creates a project directory from a template. If any of the files already exists, it fails before writing anything. */
export function init(
  { template, folder: directory = template }: InitOptions,
  { write, out }: CommandContext,
): number {
  const files = Array.from(getTemplateFiles(template), ([name, text]) => ({
    path: join(directory, name),
    text,
  }));
  const existing = files.find(({ path }) => existsSync(path));
  if (existing !== undefined) {
    throw new CannotRunError(
      `${existing.path} already exists. Choose another directory: yichus init ${template} --folder mine`,
    );
  }
  try {
    mkdirSync(directory, { recursive: true });
  } catch (error) {
    throw new CannotRunError(`${directory}: cannot be created: ${describeFsError(error)}.`);
  }
  write(files);
  out(
    `${files.map(({ path }) => `${path}\n`).join("")}\nNext steps:\n  cd ${directory}\n  yichus admit . --batch batch.csv --state balances.csv --explain\n`,
  );
  return 0;
}
