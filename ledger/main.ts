import { setFlagsFromString } from "node:v8";
import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import { thisMachine } from "./commands/this-machine.ts";
import { evenlyInShell } from "./shell-commands.ts";

// Turns off the optimising WebAssembly compiler. It spends two seconds and 600 MB on one function of
// PostgreSQL's parser, which no command gains back.
setFlagsFromString("--no-wasm-tier-up");
setFlagsFromString("--no-wasm-dynamic-tiering");

await runInShell(evenlyInShell, thisMachine());
