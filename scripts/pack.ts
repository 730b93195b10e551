import { mkdir, writeFile } from "node:fs/promises";
import { say } from "receipts/terminal.ts";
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

Exit status: 0 made; anything else, not.`;

const { values } = readArguments("pack", {
  options: { help: { type: "boolean", short: "h", default: false } },
});
if (values.help) {
  say(usage);
} else {
  await mkdir(inRoot("build", "packages"), { recursive: true });
  for (const program of ["yichus", "evenly"] as const) {
    const { version, bytes } = await programPackage(program);
    const name = `${program}-${version}.tgz`;
    await writeFile(inRoot("build", "packages", name), bytes);
    say(`build/packages/${name}`);
  }
  for (const [name, { version, bytes }] of [
    ["receipts", await enginePackage()],
    ["receipts-astro", await astroPackage()],
  ] as const) {
    const file = `${name}-${version}.tgz`;
    await writeFile(inRoot("build", "packages", file), bytes);
    say(`build/packages/${file}`);
  }
}
