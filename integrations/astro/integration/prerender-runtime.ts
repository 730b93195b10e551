import type { Plugin } from "vite";

/** Fails a build whose pages would be rendered in workerd, as Cloudflare's adapter does by default. */
export function requireNodePrerendering(): Plugin {
  return {
    name: "receipts-prerender-runtime",
    apply: "build",
    configResolved({ environments }) {
      // The adapter does not expose its options, but it resolves the pages' imports for the chosen runtime.
      if (!environments["prerender"]?.resolve.conditions.includes("workerd")) return;
      throw new Error(
        `@receipts/astro: the Cloudflare adapter renders static pages in workerd, which cannot read the project's results. In astro.config.mjs, set cloudflare({ prerenderEnvironment: "node" }).`,
      );
    },
  };
}
