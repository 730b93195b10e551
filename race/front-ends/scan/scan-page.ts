import type { Scan } from "@receipts/formats/solver/scan.ts";
import { escapeHtmlContent } from "@receipts/formats/text/escape-html.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { harmLabels } from "../../common/violation.ts";
import { renderEntry, renderPage, renderRaceSections } from "../../result/page/race-page.ts";
import type { ReportOptions } from "../../result/text/text.ts";
import { getWorstKind } from "../../result/verdict.ts";
import { listFindings } from "./bugs.ts";
import { isIncomplete } from "./compare-scans.ts";
import { listStoredSecrets, redactRace } from "./redact.ts";
import { listRequests } from "./scan-document.ts";
import {
  failsScan,
  formatNumbers,
  formatShownRoutes,
  type ScannedRace,
  type ScanResult,
} from "./scan-result.ts";
import { groupNotes, renderCounts, verdictLabels } from "./scan-text.ts";

/** Renders a scan as one self-contained HTML page: a list of the races, a player for each finding, and the notes. */
export function renderScanPage(
  scan: ScanResult,
  document: Scan,
  isStrict: boolean,
  options: ReportOptions,
): string {
  const findings = listFindings(scan, isStrict);
  const stored = findings.flatMap(listStoredSecrets);
  const lines = scan.races.map((race, index) => {
    const position = findings.indexOf(race);
    const id = position < 0 ? undefined : `finding-${position + 1}`;
    return renderRaceEntry(race, document.races[index]?.reason ?? null, id);
  });
  const leftOut = document.leftOut.map(
    ({ number, reason }, index) => `#${number} ${scan.leftOut[index]?.shownRoute}: ${reason}`,
  );
  const notes = [...document.notes, ...groupNotes(document.races)];
  const sections = findings.map(({ requests, result }, index) => {
    if (result === undefined) return "";
    const [id, title] = [`finding-${index + 1}`, formatShownRoutes(requests)];
    // The digest covers the values of --header.
    const source = { path: title, sha256: "0".repeat(64) };
    const race = { ...redactRace(result, listRequests(scan), stored), source };
    const kind = getWorstKind(result);
    const harm = kind === undefined ? "" : `: ${harmLabels[kind]}`;
    return `<h1 id="${id}">Finding ${index + 1}: ${escapeHtmlContent(title)}${harm}</h1>
${renderRaceSections(race, isStrict, options, `${id}-`)}`;
  });
  return renderPage({
    ...getHeadline(scan, document, isStrict),
    title: `${document.interrupted ? "an interrupted" : "a"} scan of ${formatCount(document.counts.recorded, "request")}`,
    source: "--scan",
    body: `<dl class="summary">
${lines.join("")}${renderEntry("Left out", leftOut.map(escapeHtmlContent))}${renderEntry("Counts", renderCounts(scan).trim().split("\n").map(escapeHtmlContent))}</dl>
${sections.join("")}${renderNotesSection(notes)}`,
  });
}

function renderNotesSection(notes: readonly string[]): string {
  if (notes.length === 0) return "";
  const items = notes.map((note) => `<li>${escapeHtmlContent(note)}</li>\n`);
  return `<h1 id="notes">Notes</h1>\n<ul>\n${items.join("")}</ul>\n`;
}

function getHeadline({ races }: ScanResult, document: Scan, isStrict: boolean) {
  if (document.interrupted) return { headline: "Incomplete", badgeClass: "unknown" };
  const failing = races.filter((race) => failsScan(race, isStrict));
  if (failing.some(({ verdict }) => verdict !== "undecided"))
    return { headline: "Failed", badgeClass: "bad" };
  if (failing.length > 0 || (isStrict && isIncomplete(document)))
    return { headline: "Not decided", badgeClass: "unknown" };
  return races.every(({ verdict }) => verdict === "good") && !isIncomplete(document)
    ? { headline: "Passed", badgeClass: "good" }
    : { headline: "No wrong data found", badgeClass: "unknown" };
}

function renderRaceEntry(
  { verdict, requests, runs, result }: ScannedRace,
  reason: string | null,
  id: string | undefined,
): string {
  const name = escapeHtmlContent(`${formatNumbers(requests)} ${formatShownRoutes(requests)}`);
  const ignoredTables = result?.ignoredTables ?? [];
  const ignored = ignoredTables.length === 0 ? "" : `; ignoring ${ignoredTables.join(" and ")}`;
  const badgeClass = { broken: "bad", good: "good" }[verdict as string] ?? "unknown";
  return `<div><dt class="mark ${badgeClass}">${verdictLabels[verdict]}</dt><dd>${id === undefined ? name : `<a href="#${id}">${name}</a>`}, ${formatCount(runs, "run")}${escapeHtmlContent(ignored)}${reason === null ? "" : `. ${escapeHtmlContent(reason)}`}</dd></div>\n`;
}
