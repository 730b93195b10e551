import path from "node:path";
import { fileURLToPath } from "node:url";
import type { AstroIntegration } from "astro";
import { openProject, publishInto, type Rerun, refresh } from "receipts";
import { watchAndRerun } from "./integration/development.ts";
import { finishPages } from "./integration/finish-pages.ts";
import { chooseLayout } from "./integration/layout.ts";
import type { Options } from "./integration/options.ts";
import { servePublishedFiles } from "./integration/published-files.ts";
import { resolveSettings, type Settings } from "./integration/settings.ts";
import { createVirtualModules } from "./integration/virtual-modules.ts";

export type { Options };

/**
 * Returns the integration for `astro.config.mjs`. `astro build` first reruns the commands whose inputs changed, fails
 * if a result differs from the accepted (recorded) one, and then publishes every result along with its pages. `astro
 * dev` reruns a command whenever one of its inputs changes.
 */
export default function receipts(options: Options = {}): AstroIntegration {
  const startedOn = new Date();
  let settings: Settings | undefined;
  let rerunResult: Rerun | undefined;
  let hasAdapter = false;
  const publish = async (dir: URL, warn: (line: string) => void): Promise<string | undefined> => {
    if (rerunResult === undefined || settings === undefined) return undefined;
    const directory = fileURLToPath(dir);
    const { files, bytes } = await publishInto(directory, rerunResult, {
      startedOn,
      path: settings.path,
      warn,
    });
    return `${files} files, ${Math.ceil(bytes / 1024)} kB in ${directory}. If a later build step changes them, publish again: npx --no -- receipts publish ${path.relative(".", directory)}`;
  };
  const publishIntegration: AstroIntegration = {
    name: "@receipts/astro/publish",
    hooks: {
      "astro:build:done": async ({ dir, logger }) => {
        const summary = await publish(dir, (line) => logger.warn(line));
        if (summary !== undefined) logger.info(summary);
      },
    },
  };
  return {
    name: "@receipts/astro",
    hooks: {
      "astro:config:setup": ({ config, injectRoute, updateConfig, logger }) => {
        const resolved = resolveSettings(options, config, {
          ...openProject(fileURLToPath(config.root)),
          warn: (message) => logger.warn(message),
        });
        settings = resolved;
        hasAdapter = config.adapter !== undefined;
        const layout = chooseLayout(options.layout, config, new URL("./layouts/", import.meta.url));
        for (const { prefix } of resolved.languages) {
          for (const [pattern, entrypoint] of routes) {
            injectRoute({
              pattern: `/${prefix}${resolved.path}${pattern}`,
              entrypoint: new URL(entrypoint, import.meta.url),
              prerender: true,
            });
          }
        }
        updateConfig({
          integrations: [appendLast(publishIntegration)],
          vite: {
            plugins: [createVirtualModules(resolved, layout), servePublishedFiles(resolved)],
            ssr: { noExternal: ["@receipts/astro"] },
          },
        });
      },
      "astro:build:start": async ({ logger }) => {
        rerunResult = await refresh({ log: (line) => logger.info(line) });
      },
      // The Vercel adapter copies the site in an integration of its own, which runs before `publishIntegration`.
      "astro:build:done": async ({ dir }) => {
        if (hasAdapter) await publish(dir, () => undefined);
      },
      "astro:build:generated": ({ dir }) => {
        if (settings !== undefined) finishPages(fileURLToPath(dir), settings);
      },
      "astro:server:setup": async ({ server, logger }) => {
        if (settings !== undefined) await watchAndRerun(server, logger, settings.root);
      },
    },
  };
}

/** Returns an integration that adds another one after all others, including those that integrations add. */
function appendLast(integration: AstroIntegration, round = 1): AstroIntegration {
  const name = `${integration.name}/${round}`;
  return {
    name,
    hooks: {
      "astro:config:setup": ({ config, updateConfig }) => {
        const isLast = config.integrations.at(-1)?.name === name || round === appendRoundsMax;
        updateConfig({ integrations: [isLast ? integration : appendLast(integration, round + 1)] });
      },
    },
  };
}

/** Ends the contest if another integration also keeps moving itself to the end. */
const appendRoundsMax = 10;

/** The integration's routes, relative to the `path` option, with their entry points. */
const routes = [
  ["", "./pages/runs.astro"],
  ["/audit", "./pages/audit.astro"],
  ["/runs/[...id]", "./pages/run.astro"],
] as const;
