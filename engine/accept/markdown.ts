import { getRunTitle } from "@receipts/formats/engine/manifest.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { reportsDirectory } from "../project.ts";
import type { LineChange } from "../runs/comparison/line-changes.ts";
import type { FileChange, RunChange, ValueChange } from "./changes.ts";
import { formatChangeTally, headings, headlines, listChangesOfKind } from "./headlines.ts";

/** Beyond this many changes, only their number is shown. */
const shownChangesMax = 40;

/** The most characters that are shown of a source line. */
const lineMax = 300;

/** Returns the changes as Markdown for a pull request. */
export function formatChangesMarkdown(changes: readonly RunChange[]): string {
  if (changes.length === 0) return "No results changed.\n";
  const more = `in ${reportsDirectory}/accepted.html`;
  const parts = changes.map((change) => formatRunMarkdown(change, more));
  return `${["## Accepted results", formatChangeTally(changes), ...parts].join("\n\n")}\n`;
}

/** Formats one run's changes as Markdown. `more` names the location of the omitted ones. */
export function formatRunMarkdown(change: RunChange, more: string): string {
  const formatRemainder = (count: number) =>
    count > shownChangesMax ? [`- and ${count - shownChangesMax} more ${more}`.trimEnd()] : [];
  const { run, inputs, outputs } = change;
  const parts = [
    `### ${formatCode(run.id)}: ${escapeMarkdown(getRunTitle(run))}`,
    formatCode(run.command.join(" ")),
  ];
  for (const kind of headlines) {
    const valueChanges = listChangesOfKind(change, kind);
    if (valueChanges.length === 0) continue;
    const lines = valueChanges
      .slice(0, shownChangesMax)
      .map(({ file, value: valueChange }) => `- ${formatValueChange(file, valueChange)}`);
    parts.push(
      `**${headings[kind]}**`,
      [...lines, ...formatRemainder(valueChanges.length)].join("\n"),
    );
  }
  for (const file of inputs)
    parts.push(`**Input** ${formatDigests(file)}`, ...formatDiff(file, formatRemainder));
  for (const file of outputs)
    parts.push(`**Output** ${formatDigests(file)}`, ...formatDiff(file, formatRemainder));
  return parts.filter((part) => part !== "").join("\n\n");
}

function formatValueChange(
  file: FileChange,
  { name, before, after, lineBefore, lineAfter }: ValueChange,
): string {
  const at = [lineBefore, lineAfter].map((line) => (line === undefined ? "–" : String(line)));
  return `${escapeMarkdown(name)}: ${formatValue(before)} → ${formatValue(after)} (${formatCode(file.path)}:${at.join(" → ")})`;
}

function formatDigests({ path, before, after, diff }: FileChange): string {
  if (diff.as === "withheld") return `${formatCode(path)}: changed (withheld)`;
  const short = (sha256: string | undefined) => sha256?.slice(0, 12) ?? "none";
  return `${formatCode(path)}: ${short(before)} → ${short(after)}`;
}

function formatDiff(
  { diff }: FileChange,
  formatRemainder: (count: number) => readonly string[],
): readonly string[] {
  if (diff.as === "digests" || diff.as === "withheld") return [];
  if (diff.as === "lines") {
    const shown = diff.lines.slice(0, shownChangesMax).map(formatDiffLine);
    return [["```diff", ...shown, "```"].join("\n"), ...formatRemainder(diff.lines.length)];
  }
  const rows = diff.values
    .slice(0, shownChangesMax)
    .map(
      ({ pointer, before, after }) =>
        `| ${[formatCode(pointer), formatValue(before), formatValue(after)].join(" | ")} |`,
    );
  const table = ["| JSON pointer | before | after |", "|---|---|---|", ...rows].join("\n");
  return [
    `<details><summary>${formatCount(diff.values.length, "change")}</summary>\n\n${table}\n\n</details>`,
    ...formatRemainder(diff.values.length),
  ];
}

function formatDiffLine({ side, text: line }: LineChange): string {
  const signs = { before: "-", after: "+", both: " " } as const;
  return `${signs[side]}${truncate(line, lineMax).replaceAll("```", "` ` `")}`;
}

function formatValue(json: string | undefined): string {
  return json === undefined ? "nothing" : formatCode(truncate(json, 80));
}

export function truncate(text: string, max: number): string {
  return text.length > max ? `${text.slice(0, max - 1)}…` : text;
}

/** Returns a Markdown code span that is safe inside a table cell. */
export function formatCode(raw: string): string {
  const safe = raw.replaceAll("|", "\\|").replaceAll(/\s+/g, " ");
  const longest = Math.max(0, ...[...safe.matchAll(/`+/g)].map(([ticks]) => ticks.length));
  const fence = "`".repeat(longest + 1);
  return longest === 0 ? `\`${safe}\`` : `${fence} ${safe} ${fence}`;
}

/** Escapes text so that GitHub renders no markup, mentions nobody and links no issue. */
export function escapeMarkdown(raw: string): string {
  const escaped = raw.replaceAll(/\s+/g, " ").replaceAll(/[\\`*_{}[\]<>|#]/g, "\\$&");
  return escaped.replaceAll(/[@#]/g, "$&<!-- -->");
}
