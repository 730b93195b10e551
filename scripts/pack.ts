import { mkdir, writeFile } from "node:fs/promises";
import { say } from "@receipts/command-line/terminal.ts";
import { readArguments } from "./arguments.ts";
import { astroPackage } from "./pack/astro-package.ts";
import { enginePackage } from "./pack/engine-package.ts";
import { programPackage } from "./pack/program-package.ts";
import { inRoot } from "./paths.ts";

const usage = `npm run pack

Makes build/packages/yichus-VERSION.tgz and evenly-VERSION.tgz, to be installed with npm anywhere:
bundled, without TypeScript, each with its README, an example, a manual page and the licences of what
is inside. Try one: npm install ./build/packages/yichus-0.1.0.tgz
Makes receipts-VERSION.tgz too, the engine for any program, and receipts-astro-VERSION.tgz, its integration for a
site that Astro builds.
Where RECEIPTS_REPOSITORY or GitHub's variables give the repository's address, the packages link to it.

Exit status: 0 made; anything else, not.`;

const { values } = readArguments("pack", {
  options: { help: { type: "boolean", short: "h", default: false } },
});
if (values.help) {
  say(usage);
} else {
  await mkdir(inRoot("build", "packages"), { recursive: true });
  const packages = [
    await programPackage("yichus"),
    await programPackage("evenly"),
    await enginePackage(),
    await astroPackage(),
  ];
  for (const { name, version, bytes } of packages) {
    // The name that `npm pack` would give it.
    const file = `${name.replace(/^@(.+)\//, "$1-")}-${version}.tgz`;
    await writeFile(inRoot("build", "packages", file), bytes);
    say(`build/packages/${file}`);
  }
}
