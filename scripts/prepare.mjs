import { spawnSync } from "node:child_process";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import {
  fallbackPackage,
  getUserNode,
  isAtLeast,
  isFallbackNode,
  minimumNodeForBuild,
} from "./common/node-runtime.mjs";

// npm runs this script in two cases: after it installs a checkout's packages, and before it packs a checkout in order
// to install this repository as a git dependency. It sets `npm_package_resolved` only in the second case. `npx` in a
// checkout links the checkout first, and does not set the variable. This file is plain JavaScript, because it may run
// on the oldest supported Node before any package is installed.

const root = fileURLToPath(new URL("..", import.meta.url));

const resolvedPackage = process.env.npm_package_resolved ?? "null";
if (resolvedPackage === "null") {
  // The fallback Node is a Node binary that npm installs for users whose own is too old. Its package includes 67 MB of
  // headers, which nothing here compiles against.
  rmSync(path.join(fallbackPackage, "include"), { recursive: true, force: true });
  // `npm run` and `npx` put node_modules/.bin first on PATH, where the link to the fallback Node would shadow a
  // suitable Node of the user's. The link is kept if npm itself is running on the fallback Node, as happens when an
  // npm script starts it, because the user's Node is then unknown.
  const { file, version } = getUserNode();
  if (!isFallbackNode(file) && isAtLeast(version, minimumNodeForBuild)) {
    rmSync(path.join(root, "node_modules", ".bin", "node"), { force: true });
  }
  // npx caches the paths that a checkout's programs had when it first ran them. If an earlier install left a bundle at
  // such a path, replace it with a script that runs the sources.
  for (const program of ["yichus", "evenly", "receipts"]) {
    const bundle = path.join(root, "build", "from-git", `${program}.mjs`);
    const redirectScript = `#!/usr/bin/env node\nimport "../../scripts/pack/bin/${program}.mjs";\n`;
    if (existsSync(bundle)) writeFileSync(bundle, redirectScript);
  }
} else {
  const args = ["scripts/start.mjs", "scripts/pack/from-git.ts"];
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: "inherit" });
  process.exitCode = status ?? 1;
}
