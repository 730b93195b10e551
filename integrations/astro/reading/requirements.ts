import { existsSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";

/** Returns the nearest `requirements.txt` in or above the directory of a run that uses Python. */
export function findRequirementsFile(run: Run, root: string): string | undefined {
  const programs = [run.command[0], ...(run.tools ?? []).map(({ name }) => name)];
  if (!programs.some((name) => /(?:^|\/)python[\d.]*$/.test(name))) return undefined;
  for (let directory = run.directory; ; directory = path.posix.dirname(directory)) {
    const name = path.posix.join(directory, "requirements.txt");
    if (existsSync(path.join(root, name))) return name;
    if (directory === ".") return undefined;
  }
}
