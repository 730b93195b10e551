import { mkdir, writeFile } from "node:fs/promises";
import { command } from "@receipts/command-line/command-table.ts";
import { printLine } from "@receipts/command-line/terminal.ts";
import { getPackageFileName } from "@receipts/formats/site/downloads.ts";
import project from "../package.json" with { type: "json" };
import { inRoot } from "./common/paths.ts";
import { runAsScript } from "./common/run-command.ts";
import { buildAllPackages } from "./pack/all-packages.ts";

await runAsScript(
  command({
    name: "pack",
    description:
      "Builds four npm packages into build/packages/: yichus, evenly, receipts and receipts-astro (the Astro integration). Each is bundled as JavaScript and includes a README assembled from docs/ and the licences of the bundled code. yichus and evenly also include an example and a man page.",
    notes: `To install one: npm install ./build/packages/${getPackageFileName("yichus", project.version)}

The packages link to the repository if RECEIPTS_REPOSITORY or GitHub Actions
provides its URL.

Exit codes: 0 built; any other code means failure.`,
    run: writePackages,
  }),
);

async function writePackages(): Promise<number> {
  await mkdir(inRoot("build", "packages"), { recursive: true });
  for (const { name, version, bytes } of await buildAllPackages()) {
    const file = getPackageFileName(name, version);
    await writeFile(inRoot("build", "packages", file), bytes);
    printLine(`build/packages/${file}`);
  }
  return 0;
}
