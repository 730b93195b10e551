import { formatCount } from "@receipts/formats/text/plural.ts";
import { isHtml } from "./find-figures.ts";
import { executionName, manifestName } from "./names.ts";
import type { AuditReport, Trusted } from "./report.ts";

/** The last line of a clean report, which depends on what the user trusts. */
const cleanLines: Readonly<Record<Trusted, string>> = {
  nothing: "clean: every file matches this copy's own digests",
  manifest: `clean: inputs and outputs match the trusted manifest; pages and other files match only this copy's own ${executionName}`,
  "every file": "clean",
};

/** Returns the report as text: what was read, each problem, and what was not checked. */
export function auditText(report: AuditReport): string {
  const { place: location, runs, files, bytes, problems, notChecked, signatures, status } = report;
  const recorded = report.recorded === undefined ? "" : ` (${report.recorded} recorded)`;
  const lines = [
    `${location}: ${runs} ${runs === 1 ? "run" : "runs"}${recorded}, ${files} files, ${Math.round(bytes / 1024)} kB read`,
    ...formatCoverage(report),
  ];
  for (const { predicateType, signer, commit, files: signed } of signatures) {
    lines.push(
      `signed: ${predicateType} over ${signed} files, by ${signer}, commit ${commit ?? "unknown"}`,
    );
  }
  if (problems.length > 0) lines.push("");
  for (const { kind, sentence: message } of problems) lines.push(`${kind}: ${message}`);
  const wrong = problems.filter(({ kind }) => kind !== "could not check");
  if (wrong.length > 0 && wrong.every(({ kind }) => kind === "line endings")) {
    lines.push(
      "Only line endings differ. A program converted this copy to CRLF (git with core.autocrlf, an editor, or an FTP client in text mode). Copy it again in binary mode.",
    );
  }
  if (wrong.some(({ kind, name }) => kind === "extra" || (kind === "changed" && isHtml(name)))) {
    lines.push(
      "If this is your site and a build step ran after publishing, publish again after that step: npx --no -- receipts publish DIRECTORY",
    );
  }
  if (notChecked.length > 0) lines.push("", "Not checked:");
  for (const { sentence: message } of notChecked) lines.push(`- ${message}`);
  const verdicts = [cleanLines[report.trusted], `${wrong.length} found`, "audit incomplete"];
  const reran = report.reran === undefined ? "" : `reran ${report.reran} of ${runs}${recorded}\n`;
  return `${lines.join("\n")}\n\n${verdicts[status]}\n${reran}`;
}

/** Returns the lines that say which document covers which files. */
function formatCoverage(report: AuditReport): string[] {
  const { manifest, execution, heldByManifest, trusted, pages, figures } = report;
  if (manifest === null) return [];
  const lines = [
    `${manifestName} sha256 ${manifest}: covers ${heldByManifest} input and output files, but no pages`,
  ];
  if (execution !== null) {
    lines.push(
      `${executionName} sha256 ${execution}: covers the files that it lists; ${formatCount(pages, "page")} checked`,
    );
  }
  if (trusted === "manifest") {
    lines.push(
      `Warning: the manifest digest does not cover HTML pages. Pass --execution with a trusted digest of ${executionName} to verify them too.`,
    );
  }
  return [
    ...lines,
    `${formatCount(figures, "figure")} compared with the outputs (a table counts as one)`,
  ];
}
