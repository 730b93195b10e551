import { readFile, writeFile } from "node:fs/promises";
import type { AstroIntegration } from "astro";
import type { Plugin } from "vite";
import { bundleRerun } from "../../integrations/astro/rerun/bundle.ts";
import { inRoot } from "../common/paths.ts";
import { siteFonts } from "../generate/fonts.ts";
import { renderThirdPartyNotice } from "../pack/third-party.ts";

const introduction = `Third-party licences

This site's scripts, fonts and in-browser database contain the following works. Each package in programs/ has a
THIRD-PARTY.txt of its own.
`;

/** Matches the virtual modules that contain the bundlers' own helper code. */
const helperModule = /^\0(vite|rolldown)\//;

/**
 * Publishes THIRD-PARTY.txt, with the licences of the packages in the bundles for pages and workers, of the fonts,
 * and of PostgreSQL.
 */
export function thirdPartyNotices(): AstroIntegration {
  const bundledModules = new Set<string>();
  const recordModules = (): Plugin => ({
    name: "record-bundled-modules",
    generateBundle(_, bundle) {
      const chunks = Object.values(bundle).filter((output) => output.type === "chunk");
      for (const id of chunks.flatMap(({ moduleIds }) => moduleIds)) {
        const bundler = helperModule.exec(id)?.[1];
        bundledModules.add(
          bundler ? `node_modules/${bundler}/package.json` : id.replace(/^\0/, ""),
        );
      }
    },
  });
  return {
    name: "third-party-notices",
    hooks: {
      "astro:config:setup": ({ updateConfig }) => {
        // Records only the client bundles, because the server code that renders the pages is not published.
        const clientPlugin: Plugin = {
          ...recordModules(),
          applyToEnvironment: ({ name }) => name === "client",
        };
        updateConfig({
          vite: { plugins: [clientPlugin], worker: { plugins: () => [recordModules()] } },
        });
      },
      "astro:build:done": async ({ dir }) => {
        const fonts = siteFonts.map(({ sourceFile }) => `node_modules/${sourceFile}`);
        // The runtime of `Rerun` does not pass through Vite.
        const rerun = await bundleRerun();
        // The PGlite package contains PostgreSQL, but no copy of its licence.
        const postgres = await readFile(inRoot("scripts/pages/postgresql.LICENSE.txt"), "utf8");
        const parts = [
          introduction,
          renderThirdPartyNotice([...bundledModules, ...rerun.inputs.runtime, ...fonts]),
          `PostgreSQL, as part of @electric-sql/pglite\n\n${postgres}`,
        ];
        await writeFile(new URL("THIRD-PARTY.txt", dir), parts.join("\n"));
      },
    },
  };
}
