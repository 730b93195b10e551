import { readFileSync } from "node:fs";
import { repositoryIn } from "@receipts/formats/site/repository-address.ts";
import * as z from "zod";
import { inRoot } from "../paths.ts";
import { archiveOf } from "./archive.ts";
import { assembleReadme } from "./readme.ts";
import { thirdPartyNotice } from "./third-party.ts";

export type NpmPackage = {
  readonly name: string;
  readonly version: string;
  readonly bytes: Buffer;
};

type Target = { readonly types: string; readonly default: string };

/** A package's `exports`. Conditions are tried in order, so `require` must come first. */
export type Modules = Readonly<Record<string, string | (Target & { readonly require?: Target })>>;

type Contents = {
  /** The directory whose package.json gives the name, version, licence and description. */
  readonly workspace: string;
  /** The Markdown pages that are joined into README.md, relative to the repository. */
  readonly readme: readonly string[];
  readonly oldestNode: string;
  readonly modules: Modules;
  /** Further fields of package.json. */
  readonly fields: object;
  /** The inputs of the bundles. The licences of third-party packages among them are included. */
  readonly bundled: readonly string[];
  readonly files: ReadonlyMap<string, Uint8Array>;
};

const manifestSchema = z.object({
  name: z.string(),
  version: z.string(),
  license: z.string(),
  description: z.string(),
  dependencies: z.record(z.string(), z.string()),
});

/**
 * Adds package.json, the README and the licences to a package's files, and archives them. The same contents and
 * repository address give the same bytes.
 */
export async function npmPackage(contents: Contents): Promise<NpmPackage> {
  const { workspace, readme, oldestNode, modules, fields, bundled, files } = contents;
  const { name, version, license, description } = manifestIn(workspace);
  const manifest = {
    name,
    version,
    license,
    description,
    ...repositoryFields(workspace),
    type: "module",
    engines: { node: `>=${oldestNode}` },
    exports: { ...modules, "./package.json": "./package.json" },
    ...node10Fields(modules),
    ...fields,
  };
  const pages = readme.map((file) => ({ file, text: readFileSync(inRoot(file), "utf8") }));
  const all = new Map([
    ...files,
    ["package.json", Buffer.from(`${JSON.stringify(manifest, null, 2)}\n`)],
    ["README.md", Buffer.from(assembleReadme(name, pages, repositoryUrl()))],
    ["LICENSE", readFileSync(inRoot("LICENSE"))],
    ["THIRD-PARTY.txt", Buffer.from(thirdPartyNotice(bundled))],
  ]);
  return { name, version, bytes: await archiveOf(all) };
}

/** Reads the package.json of a workspace. */
export function manifestIn(workspace: string): z.output<typeof manifestSchema> {
  return manifestSchema.parse(JSON.parse(readFileSync(inRoot(workspace, "package.json"), "utf8")));
}

/** Returns `repository`, `homepage` and `bugs`, or no fields when the repository's address is unknown. */
export function repositoryFields(workspace: string): object {
  const address = repositoryUrl();
  if (address === undefined) return {};
  return {
    repository: { type: "git", url: `git+${address}.git`, directory: workspace },
    homepage: `${address}#readme`,
    bugs: { url: `${address}/issues` },
  };
}

export function repositoryUrl(): string | undefined {
  return repositoryIn(process.env)?.replace(/(?:\.git)?\/*$/, "");
}

/** Repeats `exports` in the fields that TypeScript reads with `moduleResolution: node10`. */
function node10Fields({ ".": main, ...others }: Modules): object {
  const subpaths = Object.entries(others).map(([subpath, target]) => [
    subpath.slice("./".length),
    [typeof target === "string" ? target : target.types],
  ]);
  return {
    ...(typeof main === "object" ? { main: main.default, types: main.types } : {}),
    ...(subpaths.length > 0 ? { typesVersions: { "*": Object.fromEntries(subpaths) } } : {}),
  };
}
