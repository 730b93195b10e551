import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import { shellProgram } from "./shell-commands.ts";

// Not awaited: this file is also bundled as CommonJS, which has no top-level `await`.
void runInShell(shellProgram, {});
