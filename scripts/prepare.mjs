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

// npm runs this after it has installed the packages of a checkout, and before it packs one, which is how it
// installs this repository as a dependency from git: then, and only then, it names what is packed. `npx` in a
// checkout links the checkout first, and names nothing. It may be the oldest Node that we support, before there
// is any package: so this is plain JavaScript.

const root = fileURLToPath(new URL("..", import.meta.url));

const packed = process.env.npm_package_resolved ?? "null";
if (packed === "null") {
  // The Node that comes as a package brings its headers, 67 MB, which nothing here is compiled with.
  rmSync(path.join(fallbackPackage, "include"), { recursive: true, force: true });
  // `npm run` and `npx` put this link first on PATH, where it would shadow a suitable Node. An npm that was
  // started by an npm script runs on the fallback itself, and says nothing about the user's Node.
  const { file, version } = usersNode();
  if (!isFallback(file) && isAtLeast(version, oldestForBuild)) {
    rmSync(path.join(root, "node_modules", ".bin", "node"), { force: true });
  }
  // npx remembers where a checkout had its programs when it first ran them: a bundle that an earlier install
  // left there leads to the sources.
  for (const program of ["yichus", "evenly", "receipts"]) {
    const bundle = path.join(root, "build", "from-git", `${program}.mjs`);
    const start = `#!/usr/bin/env node\nimport "../../scripts/pack/bin/${program}.mjs";\n`;
    if (existsSync(bundle)) writeFileSync(bundle, start);
  }
} else {
  const args = ["scripts/start.mjs", "scripts/pack/from-git.ts"];
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: "inherit" });
  process.exitCode = status ?? 1;
}
