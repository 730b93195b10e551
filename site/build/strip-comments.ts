import type { Plugin } from "vite";

/**
 * Strips the comments from the Bosatsu library, which a page loads with the solver but never shows. Comment lines are
 * left empty, so that line numbers do not change.
 */
export function stripLibraryComments(): Plugin {
  return {
    name: "without-remarks",
    applyToEnvironment: ({ name }) => name === "client",
    transform: {
      filter: { id: /\/solver\/bosatsu\/library\/sources\.ts$/ },
      handler: (code) => code.replaceAll(/^ *#.*$/gm, ""),
    },
  };
}
