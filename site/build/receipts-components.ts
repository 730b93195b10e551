import { fileURLToPath } from "node:url";
import { resolveSettings } from "@receipts/astro/integration/settings.ts";
import { createVirtualModules } from "@receipts/astro/integration/virtual-modules.ts";
import type { AstroIntegration } from "astro";
import { runMessages } from "../i18n/en/run.ts";
import { mapLanguages } from "../i18n/fallback.ts";

/**
 * Returns an Astro integration that configures the components of `@receipts/astro`. The package's own integration would
 * also execute and publish the runs, which `scripts/build.ts` does here, with shards and a deploy history.
 */
export function receiptsComponents(): AstroIntegration {
  return {
    name: "receipts-components",
    hooks: {
      "astro:config:setup": ({ config, updateConfig, logger }) => {
        const messages = mapLanguages((language) => runMessages[language].components);
        const settings = resolveSettings({ messages }, config, {
          root: fileURLToPath(config.root),
          warn: (message) => logger.warn(message),
        });
        const plugin = createVirtualModules({
          ...settings,
          path: "",
          figureKind: "number",
          inputPages: "sources",
        });
        updateConfig({ vite: { plugins: [plugin] } });
      },
    },
  };
}
