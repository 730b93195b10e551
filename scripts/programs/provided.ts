import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import path from "node:path";
import type { NodeProgram } from "receipts/runs/starting/program.ts";
import type { Provided } from "receipts/runs/starting/provided.ts";
import { inRoot } from "../paths.ts";
import { openRequirements } from "../servers/requirements.ts";
import { bundleProgram, bundles, isProgram, programReads } from "./bundle.ts";
import { prepareBytecode } from "./prepare-bytecode.ts";

/** What this repository gives to its runs: its programs, bundled, and servers of PostgreSQL. */
export const provided: Provided = {
  async programs(names) {
    const made = [...names].filter(isProgram).map(async (name) => {
      const inputs = await bundleProgram(name, bundles);
      if (name === "yichus") await prepareBytecode(bundles);
      const program = asProgram(path.join(bundles, `${name}.mjs`));
      return [name, { program, identity: await digestOf(inputs) }] as const;
    });
    return new Map(await Promise.all(made));
  },
  requirements: openRequirements,
};

/**
 * Returns one digest for all files that a program is made from, and for the engine of its database, which stays
 * a package. It is the same wherever the packages lie.
 */
async function digestOf(inputs: readonly string[]): Promise<string> {
  const engine = "node_modules/@electric-sql/pglite/package.json";
  const digest = createHash("sha256");
  const named = [...inputs, engine].map((file) => [file.replace(/^.*node_modules\//, ""), file]);
  for (const [name = "", file = ""] of named.sort(([left = ""], [right = ""]) =>
    left < right ? -1 : 1,
  )) {
    digest.update(`${name}\n`).update(await readFile(inRoot(file)));
  }
  return digest.digest("hex");
}

/** Returns how a bundle of ours is started by the engine. */
export function asProgram(module: string): NodeProgram {
  return { kind: "node", module, reads: programReads() };
}
