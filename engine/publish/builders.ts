import { readFile } from "node:fs/promises";
import os from "node:os";
import { type BuildersReport, decodeBuilders } from "@receipts/formats/engine/builders.ts";
import { encodeManifest } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../bytes.ts";
import { describeNode } from "../runs/programs/runtime.ts";
import type { ReportedRerun } from "../runs/report/rerun-result.ts";
import { UnusableFileError } from "../unusable-file.ts";
import { getWorkflowLogUrl } from "./execution-report.ts";

/** Returns this machine's description and its verdict on each run, for `builders.json`. */
export function describeThisBuilder({
  before,
  comparisons,
}: Pick<ReportedRerun, "before" | "comparisons">): BuildersReport {
  return {
    schema: "receipts.builders/1",
    volatile: true,
    manifest: { sha256: sha256(Buffer.from(encodeManifest(before))) },
    builders: [
      {
        system: os.type(),
        release: os.release(),
        architecture: os.arch(),
        node: describeNode(),
        log: getWorkflowLogUrl(),
        runs: comparisons.map(({ run, verdict }) => ({ id: run.id, verdict })),
      },
    ],
  };
}

/**
 * Returns this machine's verdicts followed by those that other machines left in files. A missing file is
 * skipped. Throws when a file is about another manifest.
 */
export async function withOtherBuilders(
  own: BuildersReport,
  files: readonly string[],
): Promise<BuildersReport> {
  const builders = [...own.builders];
  for (const file of files) {
    const text = await readFile(file, "utf8").catch(() => undefined);
    if (text === undefined) continue;
    const other = parseBuilders(file, text);
    if (other.manifest.sha256 !== own.manifest.sha256) {
      throw new UnusableFileError(
        `${file}: written for a different deploy-manifest.json. ${writeAgain}`,
      );
    }
    builders.push(...other.builders);
  }
  return { ...own, builders };
}

const writeAgain = "Write it again with `rerun --builder`.";

function parseBuilders(file: string, text: string): BuildersReport {
  try {
    return decodeBuilders(text);
  } catch (cause) {
    throw new UnusableFileError(`${file}: truncated or not a builders file. ${writeAgain}`, {
      cause,
    });
  }
}

/** Returns a line for each run that another machine executed with a different verdict. */
export function findDisagreements({
  builders: [own, ...others],
}: BuildersReport): readonly string[] {
  const verdicts = new Map(own?.runs.map(({ id, verdict }) => [id, verdict]));
  return others.flatMap(({ system, architecture, runs }) =>
    runs
      .filter(({ id, verdict }) => verdict !== "unavailable" && verdicts.get(id) !== verdict)
      .map(({ id, verdict }) => `${id}: ${verdict} on ${system} ${architecture}`),
  );
}
