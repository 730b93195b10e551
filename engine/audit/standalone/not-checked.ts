import type { JsonObject } from "./bytes.ts";
import type { PublishedCopy } from "./copy.ts";
import type { ManifestRun } from "./manifest.ts";
import { executionName, manifestName } from "./names.ts";
import type { AuditReport, NotChecked } from "./report.ts";

/** Lists what this audit did not check on this site, and how to check it. `execution` is undefined if it is unusable. */
export function listGaps(
  copy: PublishedCopy,
  report: AuditReport,
  runs: readonly ManifestRun[],
  execution: JsonObject | undefined,
): NotChecked[] {
  const { trusted, hasPrograms } = report;
  const isFromWorkflow = typeof Object(execution?.["runner"]).log === "string";
  const attestationAdvice = isFromWorkflow
    ? " If the publisher signs with GitHub attestations, run gh attestation verify execution.json --repo OWNER/NAME, and pass that file's digest with --execution."
    : "";
  // Only a result in a program's own format can have a certificate.
  const hasFormats = runs.some(({ products }) => products.some(({ schema }) => schema));
  const all: (NotChecked | false)[] = [
    trusted === "nothing" && {
      gap: "origin",
      sentence: `Whether the manifest is the project's: anyone who can change every file can also replace every digest. Compare sha256 ${report.manifest} with a digest of the published ${manifestName} that you trust, such as one from the publisher, or pass that digest with --manifest. The manifest in a checkout can differ, for example if a file is withheld.`,
    },
    { gap: "signature", sentence: `The publisher: no signature was verified.${attestationAdvice}` },
    runs.some(({ recorded }) => !recorded) && {
      gap: "rerun",
      sentence: `Whether the commands reproduce these results. ${hasPrograms ? "Use the command on the site's audit page." : "Run receipts audit DIRECTORY|URL --rerun."}`,
    },
    hasFormats && {
      gap: "certificates",
      sentence: `Whether the certificates inside the results are valid. ${hasPrograms ? "The command on the site's audit page verifies them." : "For each result that has one, run the checker of the program that wrote it."}`,
    },
    execution !== undefined && {
      gap: "clocks",
      sentence: `The times, memory use, machine and tools in ${executionName}: there are no expected values to compare them with.`,
    },
    copy.list === undefined && {
      gap: "unlisted",
      sentence:
        "Whether the server has other files: at a URL, the audit requests only the files that the site's own lists name, and reads no directory listing. To find every extra file, audit a directory.",
    },
    execution === undefined && {
      gap: "pages",
      sentence: `Pages, scripts and styles: their digests are in ${executionName}.`,
    },
    execution !== undefined &&
      trusted !== "every file" && {
        gap: "pages not held",
        sentence: `Whether the pages are the published ones: only ${executionName} has their digests. Only a rebuild, --execution or a signature covers all of their text. Compare the sha256 ${report.execution} with a digest that you trust, or pass that digest with --execution.`,
      },
  ];
  return all.filter((each) => each !== false);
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
