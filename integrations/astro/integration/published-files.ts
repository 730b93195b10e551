import { createReadStream, existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { decodeManifest, encodeManifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { publicManifest, withheldInputs } from "receipts/privacy/withheld-inputs.ts";
import type { Plugin } from "vite";
import { inputPath } from "../reading/runs.ts";
import type { Settings } from "./settings.ts";

/** Serves the declared results and sources during development, at the addresses of a built site. */
export function publishedFiles({ root, artifacts, base, path: folder }: Settings): Plugin {
  // Astro removes `base` from the URL before this middleware sees it; without that step it is still there.
  const starts = [`/${folder}/`, `${base}${folder}/`];
  return {
    name: "receipts-published-files",
    configureServer({ middlewares }) {
      middlewares.use((request, response, next) => {
        const [address = ""] = (request.url ?? "").split(/[?#]/);
        const [file] = starts
          .filter((start) => address.startsWith(start))
          .flatMap(
            (start) => declaredFile(root, artifacts, decoded(address.slice(start.length))) ?? [],
          );
        if (file === undefined || !existsSync(path.join(root, file.path))) return next();
        response.setHeader("content-type", file.type);
        if (file.path === "deploy-manifest.json") {
          const manifest = decodeManifest(readFileSync(path.join(root, file.path), "utf8"));
          response.end(encodeManifest(publicManifest(manifest, root)));
          return;
        }
        createReadStream(path.join(root, file.path)).pipe(response);
      });
    },
  };
}

type Declared = { readonly path: string; readonly type: string };

const plainText = "text/plain; charset=utf-8";

function declaredFile(root: string, artifacts: string, name: string): Declared | undefined {
  const manifest = path.join(root, "deploy-manifest.json");
  if (name === "deploy-manifest.json") return { path: name, type: "application/json" };
  if (!/^(artifacts|sources)\//.test(name) || !existsSync(manifest)) return undefined;
  const { runs } = decodeManifest(readFileSync(manifest, "utf8"));
  const file = new Map(runs.flatMap((run) => filesOf(run, runs, artifacts))).get(name);
  const isSource = file !== undefined && name.startsWith("sources/");
  return isSource && withheldInputs(runs, root).has(name.slice("sources/".length))
    ? undefined
    : file;
}

/** Returns what a run reads and writes, by the name that a built site has for it. */
function filesOf(
  { id, materials, products }: Run,
  runs: readonly Run[],
  artifacts: string,
): readonly (readonly [string, Declared])[] {
  const written = [
    ...products.map(({ name, mediaType }) => ({ name, type: served(mediaType) })),
    { name: "stdout.txt", type: plainText },
    { name: "stderr.txt", type: plainText },
  ].map(
    ({ name, type }) =>
      [`artifacts/${id}/${name}`, { path: `${artifacts}/${id}/${name}`, type }] as const,
  );
  return [
    ...written,
    ...materials.map((input) => {
      const file = inputPath(runs, input);
      const stored = input.from === undefined ? file : file.replace(/^artifacts/, artifacts);
      return [`sources/${input.name}`, { path: stored, type: plainText }] as const;
    }),
  ];
}

function served(mediaType: string): string {
  return mediaType.startsWith("text/") ? `${mediaType}; charset=utf-8` : mediaType;
}

/** Decodes an address. Returns an empty string if it is not valid UTF-8. */
function decoded(address: string): string {
  try {
    return decodeURIComponent(address);
  } catch {
    return "";
  }
}
