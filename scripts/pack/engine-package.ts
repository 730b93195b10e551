import { readFile } from "node:fs/promises";
import { inRoot } from "../paths.ts";
import { bundleEngine, oldestNode } from "./engine-bundle.ts";
import { filesIn } from "./files-in.ts";
import { type NpmPackage, npmPackage } from "./npm-package.ts";

/** Makes the package of the engine, to be installed with npm anywhere; what it needs lies inside. */
export async function enginePackage(): Promise<NpmPackage> {
  const { files, inputs } = await bundleEngine();
  return npmPackage({
    workspace: "engine",
    readme: [
      "quick-start",
      "commands",
      "inputs",
      "reproducible-output",
      "markdown",
      "teams",
      "pull-requests",
      "files",
      "publishing",
      "audit",
      "sandbox",
      "limitations",
    ].map((page) => `docs/receipts/${page}.md`),
    oldestNode,
    modules: { ".": { types: "./bin/index.d.ts", default: "./bin/index.mjs" } },
    fields: { bin: { receipts: "bin/receipts.mjs" } },
    bundled: inputs,
    files: new Map([
      ...[...files].map(([name, bytes]) => [`bin/${name}`, bytes] as const),
      ["bin/index.d.ts", await readFile(inRoot("scripts", "pack", "engine-types.d.ts"))],
      ...(await filesIn(inRoot("examples", "any-program"), "example")),
    ]),
  });
}
