import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { type JsonObject, parseObject, toObjectList } from "./bytes.ts";
import { addClaim, type Claims } from "./claims.ts";
import { type PublishedCopy, readOrReport } from "./copy.ts";
import { type ManifestRun, parseFileList } from "./manifest.ts";
import { executionName, executionSchema, manifestName, siteLinkName } from "./names.ts";
import { type AuditReport, addProblem } from "./report.ts";

/**
 * Collects the claims of `execution.json` about the manifest and the pages, and checks its exit codes. Returns
 * the document if it lists the pages.
 */
export async function addExecutionClaims(
  copy: PublishedCopy,
  runs: readonly ManifestRun[],
  claims: Claims,
  report: AuditReport,
): Promise<JsonObject | undefined> {
  const from = executionName;
  const before = report.problems.length;
  const bytes = await readOrReport(copy, from, report);
  if (report.problems.length > before) return undefined;
  const consequence = "pages and exit codes were not checked";
  if (bytes === undefined) {
    addProblem(report, "missing", from, `${from} is missing: ${consequence}.`);
    return undefined;
  }
  report.execution = await sha256Hex(bytes);
  const execution = parseObject(bytes);
  if (execution?.["schema"] !== executionSchema) {
    addProblem(
      report,
      "changed",
      from,
      `${from} does not have schema ${executionSchema}: ${consequence}.`,
    );
    return undefined;
  }
  addClaim(claims, manifestName, {
    from,
    where: from,
    sha256: Object(execution["manifest"]).sha256,
  });
  const { sha, clean } = Object(execution["commit"]);
  if (typeof sha === "string" && /^[0-9a-f]{40,64}$/.test(sha))
    report.commit = { sha, clean: clean !== false };
  compareExitCodes(runs, execution, report);
  const files = parseFileList(execution["files"]);
  const siteFiles = listSiteFiles(copy, execution, report);
  if (files === undefined || siteFiles === undefined) {
    addProblem(
      report,
      "changed",
      from,
      `${from} has a malformed file list: pages were not checked.`,
    );
    return undefined;
  }
  const unserved = new Set([execution["unserved"]].flat());
  for (const { name, ...stated } of [...files, ...siteFiles])
    addClaim(claims, name, { from, where: from, ...stated, isUnserved: unserved.has(name) });
  return execution;
}

/** Returns the listed files of the site around the copy, or undefined if the list is malformed. */
function listSiteFiles(copy: PublishedCopy, execution: JsonObject, report: AuditReport) {
  const { path, files = [] } = Object(execution["site"]);
  if (path === copy.site?.path)
    return parseFileList(files)?.map((file) => ({ ...file, name: `/${file.name}` }));
  if (copy.site === undefined) {
    const message = `This copy is the directory ${path}/ of a site, but ${siteLinkName} was not found at the top of that site, so its pages were not checked. Audit the whole site.`;
    addProblem(report, "could not check", siteLinkName, message);
  } else {
    const message = `${copy.site.path}/${executionName} does not list the pages of this site.`;
    addProblem(report, "changed", executionName, message);
  }
  return [];
}

function compareExitCodes(
  runs: readonly ManifestRun[],
  execution: JsonObject,
  report: AuditReport,
): void {
  const codes = new Map(toObjectList(execution["runs"]).map(({ id, exitCode }) => [id, exitCode]));
  const reasons = new Map(toObjectList(execution["notRun"]).map(({ id, reason }) => [id, reason]));
  for (const { id, exitCode } of runs.filter(({ recorded }) => !recorded)) {
    if (reasons.has(id) && !codes.has(id)) {
      const message = `Whether ${id} reproduces: this build did not run it (${reasons.get(id)}) and published its accepted outputs.`;
      report.notChecked.push({ gap: "not run", run: id, sentence: message });
      continue;
    }
    const actual = codes.get(id);
    if (actual === exitCode) continue;
    const recorded = actual === undefined ? "no exit code" : `exit code ${actual}`;
    const message = `${executionName} records ${recorded} for ${id}; the manifest expects ${exitCode}.`;
    addProblem(report, "changed", executionName, message);
  }
}
