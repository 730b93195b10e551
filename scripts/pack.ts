import { command } from "@receipts/command-line/command-table.ts";
import { printLine } from "@receipts/command-line/terminal.ts";
import { getPackageFileName } from "@receipts/formats/site/downloads.ts";
import { runAsScript } from "./common/run-command.ts";
import { buildAllPackages } from "./pack/all-packages.ts";
import { writeArchive } from "./pack/write-archive.ts";

await runAsScript(
  command({
    name: "pack",
    description:
      "Builds four npm packages into build/packages/: yichus, evenly, receipts and receipts-astro (the Astro integration), as both NAME.tgz and NAME-VERSION.tgz. Each is bundled as JavaScript and includes a README assembled from docs/ and the licences of the bundled code. yichus and evenly also include an example and a man page.",
    notes: `To install one: npm install ./build/packages/${getPackageFileName("yichus")}

The packages link to the repository if RECEIPTS_REPOSITORY or GitHub Actions
provides its URL.

Exit codes: 0 built; any other code means failure.`,
    run: writePackages,
  }),
);

async function writePackages(): Promise<number> {
  for (const { name, version, bytes } of await buildAllPackages()) {
    printLine(await writeArchive(getPackageFileName(name), version, bytes));
  }
  return 0;
}
