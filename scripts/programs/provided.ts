import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { NodeProgram } from "receipts/runs/starting/program.ts";
import type { Provided } from "receipts/runs/starting/provided.ts";
import { inRoot } from "../paths.ts";
import { openRequirements } from "../servers/requirements.ts";
import { bundleProgram, bundles, isProgram, type Program, programReads } from "./bundle.ts";
import { prepareBytecode } from "./prepare-bytecode.ts";

/** What this repository gives to its runs: its programs, bundled, and servers of PostgreSQL. */
export const provided: Provided = {
  async programs(names) {
    const made = [...names].filter(isProgram).map(async (name) => {
      // First, since a run may read only folders that exist.
      const identity = await bundled(name);
      const program = asProgram(path.join(bundles, `${name}.mjs`));
      return [name, { program, identity }] as const;
    });
    return new Map(await Promise.all(made));
  },
  requirements: openRequirements,
};

type Bundle = {
  readonly inputs: readonly string[];
  readonly identity: string;
  readonly entry: string;
};

/** What this process has bundled: `npm run dev` asks again on every save. */
const bundledHere = new Map<Program, Bundle>();

/** Bundles a program, unless this process has and nothing has changed since. Returns its identity. */
async function bundled(name: Program): Promise<string> {
  const look = async (inputs: readonly string[]): Promise<Bundle> => ({
    inputs,
    identity: await digestOf(inputs),
    // It names the other parts by their digests, so it shows when another process has replaced them.
    entry: await readFile(path.join(bundles, `${name}.mjs`), "utf8"),
  });
  const before = bundledHere.get(name);
  const now = before && (await look(before.inputs).catch(() => undefined));
  if (now !== undefined && isDeepStrictEqual(now, before)) return now.identity;
  const made = await look(await bundleProgram(name, bundles));
  if (name === "yichus") await prepareBytecode(bundles);
  bundledHere.set(name, made);
  return made.identity;
}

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
