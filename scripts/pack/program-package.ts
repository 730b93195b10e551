import { execFile } from "node:child_process";
import { mkdir, readFile, rm } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import type { programsTakenHome } from "@receipts/formats/take-home.ts";
import * as z from "zod";
import { cachedFrom, sources } from "../cache.ts";
import { inRoot } from "../paths.ts";
import { bundleProgram, librariesOf } from "../programs/bundle.ts";
import { archiveOf } from "./archive.ts";
import { declarationsOf } from "./declarations.ts";
import { filesIn } from "./files-in.ts";
import { thirdPartyNotice } from "./third-party.ts";

type Program = (typeof programsTakenHome)[number];

type ProgramPackage = { readonly version: string; readonly bytes: Buffer };

const manifestSchema = z.object({
  version: z.string(),
  license: z.string(),
  description: z.string(),
  dependencies: z.record(z.string(), z.string()),
});

/** Each program's folder, the dependencies that stay outside its bundle, and its example. */
const contents = {
  yichus: { folder: "solver", kept: [], example: "content/demos/admission" },
  evenly: {
    folder: "ledger",
    kept: ["@electric-sql/pglite"],
    example: "content/demos/ledger/kyoto",
  },
} as const satisfies Record<Program, unknown>;

/** Files dropped from those dependencies: other builds of the same code, and unused extensions. */
const leftOut = /\.(?:map|cjs|cts|tar\.gz)$/;

/** The inputs of a package, except its npm dependencies, which the lock file pins. */
const madeFrom = [
  "package-lock.json",
  "tsconfig.json",
  "LICENSE",
  "{solver,ledger,formats,disk,command-line,scripts/pack,scripts/programs}/**/*.{ts,mjs,json,md,sql}",
  "content/demos/{admission,ledger/kyoto}/**/*.*",
];

/**
 * Returns a program's npm package, which installs without a network. It is cached, since the same sources
 * give the same bytes.
 */
export async function programPackage(program: Program): Promise<ProgramPackage> {
  const { version } = await manifestOf(program);
  const bytes = await cachedFrom(
    () => [program, ...sources(...madeFrom)],
    () => makePackage(program),
  );
  return { version, bytes };
}

async function makePackage(program: Program): Promise<Buffer> {
  const { folder, kept, example } = contents[program];
  const target = inRoot("build", "packages", program);
  await rm(target, { recursive: true, force: true });
  await mkdir(target, { recursive: true });
  const inputs = await bundleProgram(program, path.join(target, "bin"), { asPackage: true });
  const manifest = await manifestOf(program);
  const written = {
    name: program,
    version: manifest.version,
    license: manifest.license,
    description: manifest.description,
    type: "module",
    engines: { node: ">=20" },
    bin: { [program]: `bin/${program}.mjs` },
    exports: exportsOf(program),
    man: [`man/${program}.1`],
    dependencies: Object.fromEntries(kept.map((name) => [name, manifest.dependencies[name]])),
    bundleDependencies: kept,
  };
  const manual = await promisify(execFile)(process.execPath, [
    path.join(target, "bin", `${program}.mjs`),
    "--manual",
  ]);
  const files = new Map<string, Buffer>([
    ["package.json", Buffer.from(`${JSON.stringify(written, null, 2)}\n`)],
    ["THIRD-PARTY.txt", Buffer.from(thirdPartyNotice(inputs))],
    [`man/${program}.1`, Buffer.from(manual.stdout)],
    ...(await typesOf(program)),
    ["LICENSE", await readFile(inRoot("LICENSE"))],
    ["README.md", await readFile(inRoot(folder, "PACKAGE.md"))],
    ...(await filesIn(path.join(target, "bin"), "bin")),
    ...(await filesIn(inRoot(example), "example")),
  ]);
  for (const name of kept) {
    const within = `node_modules/${name}`;
    for (const [file, bytes] of await filesIn(inRoot(within), within)) {
      if (!leftOut.test(file)) files.set(file, bytes);
    }
  }
  return archiveOf(files);
}

async function manifestOf(program: Program): Promise<z.output<typeof manifestSchema>> {
  const text = await readFile(inRoot(contents[program].folder, "package.json"), "utf8");
  return manifestSchema.parse(JSON.parse(text));
}

/** Returns the package's `exports` field. */
function exportsOf(program: Program): object {
  const modules = Object.keys(librariesOf(program)).map((name) => [
    name === "index" ? "." : `./${name}`,
    { types: `./bin/${name}.d.ts`, default: `./bin/${name}.mjs` },
  ]);
  return { ...Object.fromEntries(modules), "./package.json": "./package.json" };
}

/** Returns one self-contained declaration file for each module. */
async function typesOf(program: Program): Promise<readonly (readonly [string, Buffer])[]> {
  const modules = Object.entries(librariesOf(program));
  const types = await declarationsOf(modules.map(([, file]) => file));
  return modules.map(([name], index) => [`bin/${name}.d.ts`, Buffer.from(types[index] ?? "")]);
}
