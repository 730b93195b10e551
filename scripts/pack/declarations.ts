import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { compiler, oneChecker } from "../checks/list.ts";
import { inRoot } from "../paths.ts";

/**
 * Returns one self-contained declaration file for each module, which the caller names from the top of the
 * repository. The native compiler writes the declarations, and the slower one only joins them.
 */
export async function declarationsOf(modules: readonly string[]): Promise<readonly string[]> {
  // Packages are looked up from a declaration upwards, so it has to lie inside the repository.
  await mkdir(inRoot("build"), { recursive: true });
  const folder = await mkdtemp(inRoot("build", "declarations-"));
  try {
    const project = await configure(
      folder,
      modules.map((module) => inRoot(module)),
      {
        noEmit: false,
        declaration: true,
        emitDeclarationOnly: true,
        rootDir: inRoot(),
        outDir: folder,
      },
    );
    await promisify(execFile)(process.execPath, [inRoot(compiler), "-p", project, ...oneChecker]);
    const written = modules.map((module) => path.join(folder, module.replace(/\.ts$/, ".d.ts")));
    // Importing it loads the compiler, which a build with cached packages does not need.
    const { generateDtsBundle } = await import("dts-bundle-generator");
    return generateDtsBundle(
      written.map((filePath) => ({ filePath, output: { noBanner: true } })),
      { preferredConfigPath: await configure(folder, written, { types: [], lib: ["es2024"] }) },
    );
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Writes a configuration for these files into the folder, and returns its path. `npm run check` checks the types. */
async function configure(
  folder: string,
  files: readonly string[],
  options: object,
): Promise<string> {
  const file = path.join(folder, "tsconfig.json");
  const compilerOptions = { noCheck: true, ...options };
  const settings = { extends: inRoot("tsconfig.json"), compilerOptions, files, include: [] };
  await writeFile(file, JSON.stringify(settings));
  return file;
}
