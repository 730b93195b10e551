import { once } from "node:events";
import type { AstroIntegration } from "astro";

/**
 * Returns an Astro integration that compiles the site at once, but renders no page until the parent process has closed
 * the IPC channel. `npm run build` meanwhile packs the downloads, which pages describe. Without a channel, nothing waits.
 */
export function waitForPageData(): AstroIntegration {
  return {
    name: "wait-for-page-data",
    hooks: {
      "astro:build:start": ({ setPrerenderer }) =>
        setPrerenderer((prerenderer) => ({
          ...prerenderer,
          async setup() {
            if (process.connected) await once(process, "disconnect");
            await prerenderer.setup?.();
          },
        })),
    },
  };
}
