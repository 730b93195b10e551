import { setFlagsFromString } from "node:v8";
import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import { createNodeServices } from "./commands/node-services.ts";
import { evenlyInShell } from "./shell-commands.ts";

/**
 * The major versions of Node on which these flags have been tested. Node does not support changing a flag after startup:
 * `--no-wasm-inlining` crashes Node 26. On any other version evenly is only slower.
 */
const testedNodeVersions = [20, 22, 24, 26];

if (testedNodeVersions.includes(Number.parseInt(process.versions.node, 10))) {
  // Turns off the optimising WebAssembly compiler. It spends two seconds and 600 MB on one function of PostgreSQL's
  // parser, and no command runs long enough to recover that cost.
  setFlagsFromString("--no-wasm-tier-up");
  setFlagsFromString("--no-wasm-dynamic-tiering");
  // Validates each function on its first call.
  setFlagsFromString("--wasm-lazy-validation");
}

await runInShell(evenlyInShell, createNodeServices());
