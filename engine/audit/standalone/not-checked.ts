import type { PublishedCopy } from "./copy.ts";
import type { ManifestRun } from "./manifest.ts";
import { executionName, manifestName } from "./names.ts";
import type { AuditReport, NotChecked } from "./report.ts";

/** Lists what this audit did not check, and how to check it. */
export function listGaps(
  copy: PublishedCopy,
  report: AuditReport,
  pagesListed: boolean,
): NotChecked[] {
  const all: NotChecked[] = [
    {
      gap: "origin",
      sentence: `Whether the manifest is the project's: anyone who can change every file can also replace every digest. Compare sha256 ${report.manifest} with a digest of the published ${manifestName} that you trust, such as one from the publisher, or pass that digest with --manifest. The manifest in a checkout can differ, for example if a file is withheld.`,
    },
    {
      gap: "signature",
      sentence:
        "The publisher: no signature was verified. If the publisher signs with GitHub attestations, run gh attestation verify execution.json --repo OWNER/NAME, and pass that file's digest with --execution.",
    },
    {
      gap: "rerun",
      sentence:
        "Whether the commands reproduce these results. Run receipts audit DIRECTORY|URL --rerun. If the site has programs of its own, use the command on its audit page.",
    },
    {
      gap: "certificates",
      sentence:
        "Whether the certificates inside the results are valid. For each result that has one, run the checker of the program that wrote it. A site with its own programs gives the command on its audit page.",
    },
    {
      gap: "clocks",
      sentence: `The times, memory use, machine and tools in ${executionName}: there are no expected values to compare them with.`,
    },
  ];
  if (copy.list === undefined) {
    all.push({
      gap: "unlisted",
      sentence:
        "Whether the server has other files: at a URL, the audit requests only the files that the site's own lists name, and reads no directory listing. To find every extra file, audit a directory.",
    });
  }
  if (!pagesListed) {
    all.push({
      gap: "pages",
      sentence: `Pages, scripts and styles: their digests are in ${executionName}.`,
    });
  } else if (report.trusted !== "every file") {
    all.push({
      gap: "pages not held",
      sentence: `Whether the pages are the published ones: only ${executionName} has their digests. Only a rebuild, --execution or a signature covers all of their text. Compare the sha256 ${report.execution} with a digest that you trust, or pass that digest with --execution.`,
    });
  }
  return report.trusted === "nothing" ? all : all.filter(({ gap }) => gap !== "origin");
}

/** Lists the runs whose inputs or outputs the publisher withheld. */
export function listWithheldGaps(runs: readonly ManifestRun[]): NotChecked[] {
  return runs.flatMap(({ id, withheld, withheldOutputs = [] }) => {
    const sentences = [
      withheld.length > 0 &&
        `Withheld inputs of ${id}: ${withheld.join(", ")}. The run cannot be repeated from this copy, and the published manifest can differ from the one in a checkout.`,
      withheldOutputs.length > 0 &&
        `Withheld outputs of ${id}: ${withheldOutputs.join(", ")}. They are not in this copy, and the published manifest can differ from the one in a checkout.`,
    ];
    return sentences.flatMap((sentence) =>
      sentence ? { gap: "withheld", run: id, sentence } : [],
    );
  });
}

/** Lists the runs whose outputs need not be identical to the published ones. */
export function listInexactGaps(runs: readonly ManifestRun[]): NotChecked[] {
  return runs
    .filter(({ isInexact, recorded }) => isInexact && !recorded)
    .map(({ id }) => ({
      gap: "inexact",
      run: id,
      sentence: `Whether ${id} gives identical bytes: its outputs are normalized or compared within a tolerance. See its entry in ${manifestName}.`,
    }));
}
