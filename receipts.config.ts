import { runtimeProvider } from "./scripts/programs/provider.ts";

/**
 * Registers this repository's own programs and database servers with `npx --no -- receipts`, so that the commands in
 * deploy-manifest.json can use them.
 */
export const provided = runtimeProvider;

/** The directories whose pages may have code blocks and cells that are runs. */
export const codeBlocks = ["content/notes", "content/posts"];
