import { setFlagsFromString } from "node:v8";
import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import { createNodeServices } from "./commands/node-services.ts";
import { evenlyInShell } from "./shell-commands.ts";

// Turns off the optimising WebAssembly compiler. It spends two seconds and 600 MB on one function of PostgreSQL's
// parser, and no command runs long enough to recover that cost.
setFlagsFromString("--no-wasm-tier-up");
setFlagsFromString("--no-wasm-dynamic-tiering");
// Also skips the call counters that only that compiler reads, and validates each function on its first call.
// Older versions of V8 name these flags differently.
if (Number.parseInt(process.versions.v8, 10) >= 13) {
  setFlagsFromString("--no-wasm-inlining");
  setFlagsFromString("--wasm-lazy-validation");
}

await runInShell(evenlyInShell, createNodeServices());
