#!/usr/bin/env node
import { existsSync } from "node:fs";

// The entry point when the repository itself is the package. With `npx` in a checkout it runs the current sources. An
// install from git contains a bundle instead of the sources, so there it runs the bundle.
const source = new URL("../../../solver/yichus.mjs", import.meta.url);
const bundle = new URL("../../../build/from-git/yichus.mjs", import.meta.url);
await import((existsSync(source) ? source : bundle).href);
