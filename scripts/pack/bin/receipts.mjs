#!/usr/bin/env node
import { existsSync } from "node:fs";

// npm starts this where the repository itself is the package: for `npx` in a checkout, which runs the sources
// as they are now, and where it was installed from git, which has a bundle in their place.
const source = new URL("../../../engine/receipts.mjs", import.meta.url);
const bundle = new URL("../../../build/from-git/receipts.mjs", import.meta.url);
await import((existsSync(source) ? source : bundle).href);
