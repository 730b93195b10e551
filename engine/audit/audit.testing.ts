import { mkdirSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { publishCopy } from "../publish/copy.testing.ts";
import { execute } from "../runs/execution/execute.ts";
import { type Execution, withDigests } from "../runs/execution/execution.ts";
import type { AuditReport } from "./standalone/index.ts";

// A run may read only real paths, and the temporary directory of macOS is behind a symbolic link.
const programDirectory = realpathSync(
  createTemporaryDirectory(path.join(os.tmpdir(), "receipts-audit-program-")),
);

function createProgramRun(id: string, schema: string): Run {
  return {
    id,
    title: { en: "One", ja: "一" },
    directory: "content",
    command: ["yichus", schema],
    exitCode: 0,
    materials: [{ name: "lib/formats/package.json" }, { name: "solver/package.json" }],
    products: [{ name: "sub/out.json", mediaType: "application/json", schema }],
    byproducts: [{ name: "stdout" }, { name: "stderr" }],
    requires: [],
    pages: [],
  };
}

const planned = [
  createProgramRun("test/one", "yichus.admission/1"),
  createProgramRun("test/two", "evenly.book/1"),
];

/** Executes the runs and publishes them into a directory that already has a page. */
export async function publishInto(directory: string): Promise<void> {
  const program = path.join(programDirectory, "program.mjs");
  writeFileSync(
    program,
    `import fs from "node:fs";
     fs.mkdirSync("sub");
     const document = { schema: process.argv[2], text: "日本語" };
     fs.writeFileSync("sub/out.json", JSON.stringify(document, null, 2) + "\\n");
     console.log("wrote\\none");`,
  );
  mkdirSync(path.join(directory, "en"), { recursive: true });
  writeFileSync(path.join(directory, "en/index.html"), "<!doctype html>\n<title>One</title>\n");
  const runs: [Run, Execution][] = [];
  for (const run of planned) {
    const execution = await execute(run, { kind: "node", module: program, reads: [program] });
    runs.push([withDigests(run, execution), execution]);
  }
  await publishCopy(directory, runs);
}

/** The files that a problem names, as its subject or in its message. */
export function reports(report: AuditReport, name: string): boolean {
  return report.problems.some((found) => found.name === name && found.sentence.includes(name));
}

/** Returns an in-memory copy of the published directory, with one file changed. */
export function inMemory(site: string, names: readonly string[]) {
  const files = new Map(names.map((name) => [name, readFileSync(path.join(site, name))]));
  return (changed: string, bytes: Buffer) => ({
    address: "memory",
    list: async () => names,
    read: async (name: string) => {
      const found = name === changed ? bytes : files.get(name);
      return found === undefined ? undefined : new Uint8Array(found);
    },
  });
}
