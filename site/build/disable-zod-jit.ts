import type { Plugin } from "vite";

/**
 * Disables Zod's JIT in the browser. Zod would probe whether it may generate code, and the browser reports each probe
 * as a violation of the content security policy. The option must be set before the first schema is created. Importing
 * a module of our own cannot guarantee that order, so the plugin patches Zod's source.
 */
export function disableZodJit(): Plugin {
  return {
    name: "no-evaluation",
    applyToEnvironment: ({ name }) => name === "client",
    transform: {
      filter: { id: /\/zod\/v4\/core\/core\.js$/ },
      handler: (code) => `${code}\nglobalConfig.jitless = true;\n`,
    },
  };
}
