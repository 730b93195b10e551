import { commandLines } from "@receipts/astro/reading/command.ts";
import { mayStartProcesses } from "@receipts/formats/engine/child-processes.ts";
import { type Run, titleOf } from "@receipts/formats/engine/manifest.ts";
import { needsPostgres, npmRequirements } from "@receipts/formats/site/run-requirements.ts";
import { archiveFile, programFile } from "@receipts/formats/site/take-home.ts";
import { build } from "esbuild";
import { bytesOfContent, type Content, filesOf, type Outputs } from "receipts/runs/index.ts";
import { archiveOf } from "../pack/archive.ts";
import { inRoot, root } from "../paths.ts";
import { packageFiles } from "../servers/npm-packages.ts";
import type { ProgramBuild } from "./program-build.ts";

/** A run that is published: what it was given and what it gave. */
type Shown = Outputs & { readonly materials: ReadonlyMap<string, Content> };

/**
 * Packs a run for npm: inputs, results, the packages that it requires, its manifest entry, its program's digest and
 * `rerun` from `rerunProgram()`.
 */
export function runArchive(
  run: Run,
  { materials, ...outputs }: Shown,
  { rerun, program }: { readonly rerun: Uint8Array; readonly program: ProgramBuild },
): Promise<Buffer> {
  const { version } = program;
  const manifest = {
    name: `rerun-${run.id.replaceAll("/", "-")}`,
    version,
    license: "MIT",
    type: "module",
    engines: { node: ">=20" },
    bin: { rerun: "rerun.mjs" },
  };
  const json = (value: unknown) => Buffer.from(`${JSON.stringify(value, null, 2)}\n`);
  return archiveOf(
    new Map([
      ["package.json", json(manifest)],
      ["run.json", json(run)],
      ["program.json", json(program)],
      ["rerun.mjs", rerun],
      ["README.md", Buffer.from(readme(run, version))],
      ...[...materials].map(
        ([name, content]) => [`inputs/${name}`, bytesOfContent(content)] as const,
      ),
      ...[...packageFiles(npmRequirements(run), inRoot("node_modules"))].map(
        ([name, bytes]) => [`packages/${name}`, bytes] as const,
      ),
      ...[...filesOf(outputs)].map(([name, bytes]) => [`expected/${name}`, bytes] as const),
    ]),
  );
}

/** Bundles the program that repeats an archive's run and compares the results. */
export async function rerunProgram(): Promise<Uint8Array> {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: [inRoot("scripts", "take-home", "rerun.ts")],
    bundle: true,
    write: false,
    platform: "node",
    format: "esm",
    target: "node20",
    banner: { js: "#!/usr/bin/env node" },
    logLevel: "warning",
  });
  const [file] = outputFiles;
  if (file === undefined) throw new Error("the bundler wrote nothing");
  return file.contents;
}

function readme(run: Run, version: string): string {
  const [program] = run.command;
  const [runFile, packageFile] = [archiveFile(run), programFile(program, version)].map(
    (file) => file.split("/").at(-1) ?? file,
  );
  const needs = [
    ...(needsPostgres(run) ? ["It also needs PostgreSQL 15 or newer.\n"] : []),
    ...(mayStartProcesses(run)
      ? ["It starts processes, inside bubblewrap where that works.\n"]
      : []),
    ...npmRequirements(run).map(
      (each) =>
        `\`packages/\` has ${each.name} ${each.version} and its dependencies, under their own licenses.\n`,
    ),
  ].join("");
  return `# ${titleOf(run)}

This archive contains the run \`${run.id}\` of a published site. \`inputs/\` has its inputs and \`expected/\` its
outputs. The command was:

    ${commandLines(run.command).join("\n    ")}

To rerun it on any machine with Node 20 or newer and npm, download \`${packageFile}\` from \`programs/\` on
the same site into the directory that has this archive, and run:

    npx --yes --package=./${packageFile} --package=./${runFile} rerun

${needs}The rerun compares each output with the published one, and prints "same bytes" last if all match. If
\`${program}\` is already installed, \`node rerun.mjs\` in this directory does the same.

\`program.json\` has the digest of the \`${program}\` build that produced \`expected/\`. With any other build, the
rerun reports that the program differs, and still compares the outputs.
`;
}
