import { createHash, randomUUID } from "node:crypto";
import { realpathSync } from "node:fs";
import { mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { deserialize, serialize } from "node:v8";
import { cachedFrom, sources } from "../cache.ts";
import { inRoot, root } from "../paths.ts";
import { bundleProgram, bundles, type Program } from "./bundle.ts";
import { prepareBytecode } from "./prepare-bytecode.ts";

type Bundle = {
  /** One digest for all files that the program is made from. It is the same wherever the packages lie. */
  readonly identity: string;
  readonly files: ReadonlyMap<string, Uint8Array>;
};

const common = ["lib", "scripts/programs"];

/** The folders of ours that each program is made from. The lock file stands for the packages. */
const madeFrom: Readonly<Record<Program, readonly string[]>> = {
  yichus: [...common, "solver"],
  evenly: [...common, "ledger"],
  "race-ledger": [...common, "solver", "ledger", "examples/ledger-races"],
};

const endings = ["ts", "mjs", "json"];

/** Puts the named programs into `build/programs/` and returns where each one is. */
export async function bundlePrograms(
  programs: Iterable<Program>,
): Promise<ReadonlyMap<Program, string>> {
  const named = [...new Set(programs)];
  await Promise.all(named.map((program) => placeBundle(program, bundles)));
  return new Map(named.map((program) => [program, path.join(bundles, `${program}.mjs`)]));
}

/**
 * Writes a program's bundle into `folder`, over whatever lies there, and returns its identity. Bundles only when
 * none is kept for the sources as they are.
 */
export async function placeBundle(program: Program, folder: string): Promise<string> {
  const make = async () => serialize(await makeBundle(program));
  const { identity, files }: Bundle = deserialize(await cachedFrom(() => inputsOf(program), make));
  await mkdir(folder, { recursive: true });
  // Another build may be running the program: each file appears whole, and the entry point last.
  const isEntry = ([name]: readonly [string, unknown]) => Number(name === `${program}.mjs`);
  for (const [name, bytes] of [...files].sort((left, right) => isEntry(left) - isEntry(right))) {
    const unfinished = path.join(folder, `.${randomUUID()}`);
    await writeFile(unfinished, bytes);
    await rename(unfinished, path.join(folder, name));
  }
  return identity;
}

function inputsOf(program: Program): readonly (string | Buffer)[] {
  // A bundle names its packages by the way to them, and they may be links.
  const packages = path.relative(root, realpathSync(inRoot("node_modules", "zod")));
  const ours = `{${madeFrom[program].join()}}/**/*.{${endings.join()}}`;
  return [program, packages, ...sources("{package-lock,tsconfig}.json", ours)];
}

async function makeBundle(program: Program): Promise<Bundle> {
  const folder = await mkdtemp(path.join(tmpdir(), "receipts-bundle-"));
  try {
    const inputs = await bundleProgram(program, folder);
    const unlisted = inputs.filter((file) => !isListed(program, file));
    if (unlisted.length > 0) throw new Error(`madeFrom.${program} lacks ${unlisted.join(", ")}`);
    if (program === "yichus") await prepareBytecode(folder);
    const files = new Map<string, Uint8Array>();
    for (const name of await readdir(folder)) {
      files.set(name, await readFile(path.join(folder, name)));
    }
    return { identity: await digestOf(inputs), files };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Returns whether a change to this input of a program leads to a new bundle. */
function isListed(program: Program, file: string): boolean {
  if (file.includes("node_modules/")) return true;
  const isInside = madeFrom[program].some((folder) => file.startsWith(`${folder}/`));
  return isInside && endings.some((ending) => file.endsWith(`.${ending}`));
}

/** Returns one digest for these files and for the engine of the database, which stays a package. */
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
