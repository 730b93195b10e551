import { readFile } from "node:fs/promises";
import { build, type Plugin } from "esbuild";
import { inRoot } from "../common/paths.ts";

/**
 * The path of the bundled auditor. The bundle is committed, so that a checkout can audit and publish without a build
 * step.
 */
export const auditorFile = inRoot("engine", "audit", "audit.mjs");

const banner = `// Audits a published copy: checks every file against the copy's manifest and checksum lists.
// It has no dependencies, and runs in Node 20 or newer (\`node audit.mjs DIRECTORY|URL\`) and in a browser
// (\`import { addressPlace, audit } from "./audit.mjs"\`).
// Generated from engine/audit/standalone/ by \`node scripts/generate/auditor.ts\`. Do not edit.
`;

/**
 * esbuild strips all comments except license comments. This plugin marks the comments on functions and constants as
 * license comments, so that they stay in the bundle.
 */
const keepComments: Plugin = {
  name: "keep-comments",
  setup(bundler) {
    bundler.onLoad({ filter: /\.ts$/ }, async ({ path }) => {
      const contents = (await readFile(path, "utf8"))
        .replaceAll(
          /^\/\*\*(?=(?:(?!\*\/).)*\*\/\n(?:export )?(?:async |function |const ))/gms,
          "/*!",
        )
        .replaceAll(/^( +)\/\/ /gm, "$1//! ");
      return { contents, loader: "ts" };
    });
  },
};

/** Keeps the decoder's tables on one line. esbuild would print each of their 20,000 values on its own. */
const compactJson: Plugin = {
  name: "compact-json",
  setup(bundler) {
    bundler.onLoad({ filter: /\.json$/ }, async ({ path }) => {
      const json = JSON.stringify(JSON.parse(await readFile(path, "utf8")));
      return { contents: `module.exports = JSON.parse(${JSON.stringify(json)});` };
    });
  },
};

/** Returns the text of `audit.mjs`: one unminified module, with its comments. */
export async function bundleAuditor(): Promise<string> {
  const { outputFiles } = await build({
    absWorkingDir: inRoot("engine", "audit", "standalone"),
    entryPoints: ["main.ts"],
    write: false,
    bundle: true,
    format: "esm",
    platform: "neutral",
    external: ["node:*"],
    target: "es2022",
    legalComments: "inline",
    plugins: [keepComments, compactJson],
  });
  const code = outputFiles.map(({ text }) => text).join("");
  const commented = code.replaceAll(/^\/\*!/gm, "/**").replaceAll(/^( *)\/\/!/gm, "$1//");
  const licence = await readFile(inRoot("node_modules", "@exodus", "bytes", "LICENSE"), "utf8");
  return `${banner}\n${commented}\n/* The text decoder is @exodus/bytes.\n\n${licence}*/\n`;
}
