import { fileURLToPath } from "node:url";
import type { AstroIntegration } from "astro";
import { openProject, publishInto, type Rerun, refresh } from "receipts";
import { develop } from "./integration/development.ts";
import type { Options } from "./integration/options.ts";
import { publishedFiles } from "./integration/published-files.ts";
import { type Settings, settingsOf } from "./integration/settings.ts";
import { virtualModules } from "./integration/virtual-modules.ts";

export type { Options };

/**
 * Returns the integration for `astro.config.mjs`. `astro build` first runs what has changed, stops when a result
 * is not what was accepted, and publishes every result beside the pages about them; `astro dev` runs a program
 * again whenever a file changes that it reads.
 */
export default function receipts(options: Options = {}): AstroIntegration {
  const startedOn = new Date();
  let settings: Settings | undefined;
  let rerun: Rerun | undefined;
  let hasAdapter = false;
  const publish = async (dir: URL): Promise<string | undefined> => {
    if (rerun === undefined || settings === undefined) return undefined;
    const folder = fileURLToPath(new URL(`${settings.path}/`, dir));
    const { files, bytes } = await publishInto(folder, rerun, { startedOn });
    return `${files} files, ${Math.ceil(bytes / 1024)} kB in ${folder}`;
  };
  /** Runs after all other integrations, so that their files exist. */
  const publishing: AstroIntegration = {
    name: "@receipts/astro/publish",
    hooks: {
      "astro:build:done": async ({ dir, logger }) => {
        const summary = await publish(dir);
        if (summary !== undefined) logger.info(summary);
      },
    },
  };
  return {
    name: "@receipts/astro",
    hooks: {
      "astro:config:setup": ({ config, injectRoute, updateConfig, logger }) => {
        const made = settingsOf(options, config, {
          ...openProject(fileURLToPath(config.root)),
          warn: (said) => logger.warn(said),
        });
        settings = made;
        hasAdapter = config.adapter !== undefined;
        const layout =
          options.layout === undefined
            ? new URL("./layouts/plain.astro", import.meta.url)
            : new URL(options.layout, config.root);
        for (const { prefix } of made.languages) {
          for (const [pattern, entrypoint] of pages) {
            injectRoute({
              pattern: `/${prefix}${made.path}${pattern}`,
              entrypoint: new URL(entrypoint, import.meta.url),
              prerender: true,
            });
          }
        }
        updateConfig({
          integrations: [publishing],
          vite: {
            plugins: [virtualModules(made, layout), publishedFiles(made)],
            ssr: { noExternal: ["@receipts/astro"] },
          },
        });
      },
      "astro:build:start": async ({ logger }) => {
        rerun = await refresh({ log: (line) => logger.info(line) });
      },
      // The Vercel adapter copies the site in an integration of its own, which runs before `publishing`.
      "astro:build:done": async ({ dir }) => {
        if (hasAdapter) await publish(dir);
      },
      "astro:server:setup": async ({ server, logger }) => {
        if (settings !== undefined) await develop(server, logger, settings.root);
      },
    },
  };
}

/** Relative to the `path` option. */
const pages = [
  ["", "./pages/runs.astro"],
  ["/audit", "./pages/audit.astro"],
  ["/runs/[...id]", "./pages/run.astro"],
] as const;
