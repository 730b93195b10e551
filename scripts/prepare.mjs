import { spawnSync } from "node:child_process";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import {
  fallbackPackage,
  isAtLeast,
  isFallback,
  oldestForBuild,
  usersNode,
} from "./node-runtime.mjs";

// npm runs this script after installing a checkout's packages, and before packing a checkout, which is how it installs
// this repository as a git dependency. Only in that last case does it set `npm_package_resolved`. `npx` in a checkout
// links the checkout first, and does not set it. This is plain JavaScript, because it may run on the oldest supported
// Node before any package is installed.

const root = fileURLToPath(new URL("..", import.meta.url));

const resolvedPackage = process.env.npm_package_resolved ?? "null";
if (resolvedPackage === "null") {
  // The fallback Node package includes 67 MB of headers, which nothing here compiles against.
  rmSync(path.join(fallbackPackage, "include"), { recursive: true, force: true });
  // `npm run` and `npx` put this link first on PATH, where it would shadow a suitable Node. The link is kept if this
  // npm runs on the fallback, as one started by an npm script does, because the user's Node is then unknown.
  const { file, version } = usersNode();
  if (!isFallback(file) && isAtLeast(version, oldestForBuild)) {
    rmSync(path.join(root, "node_modules", ".bin", "node"), { force: true });
  }
  // npx remembers the paths that a checkout's programs had when it first ran them, so redirect any bundle that an
  // earlier install left there to the sources.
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
