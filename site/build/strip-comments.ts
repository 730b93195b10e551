import type { Plugin } from "vite";

/**
 * Strips the comments from the standard library of the Bosatsu language. The browser downloads that library with the
 * solver, but never displays it. Comment lines are left empty, so that line numbers do not change.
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
