import { execFileSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { inRoot } from "../../scripts/common/paths.ts";
import { getPackage } from "./packed.ts";

const baseFiles = {
  ".gitignore": ".receipts/\ndist/\nnode_modules\n.astro/\n*.tgz\n",
  "package.json": '{ "type": "module" }\n',
  "astro.config.mjs": `import mdx from "@astrojs/mdx";
import receipts from "@receipts/astro";
export default { integrations: [mdx(), receipts()] };
`,
};

/** Creates a project with the packed packages, and with the repository's Astro. */
export async function createAstroProject(
  directory: string,
  files: Readonly<Record<string, string>>,
): Promise<void> {
  for (const [name, text] of Object.entries({ ...baseFiles, ...files })) {
    fs.mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    fs.writeFileSync(path.join(directory, name), text);
  }
  fs.writeFileSync(path.join(directory, "a.tgz"), (await getPackage("receipts")).bytes);
  fs.writeFileSync(path.join(directory, "b.tgz"), (await getPackage("@receipts/astro")).bytes);
  const options = ["--offline", "--legacy-peer-deps", "--no-audit", "--no-fund"];
  execFileSync("npm", ["install", ...options, "./a.tgz", "./b.tgz"], { cwd: directory });
  fs.mkdirSync(path.join(directory, "node_modules/@astrojs"), { recursive: true });
  for (const name of ["astro", "@astrojs/mdx"])
    fs.symlinkSync(inRoot("node_modules", name), path.join(directory, "node_modules", name));
}
