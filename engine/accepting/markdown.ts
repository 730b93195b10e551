import { getRunTitle } from "@receipts/formats/engine/manifest.ts";
import { reportsFolder } from "../project.ts";
import type { FileChange, RunChange, ValueChange } from "./changes.ts";
import { headings, headlines, placesOfKind, tallyOf } from "./headlines.ts";
import type { LineChange } from "./line-changes.ts";

/** A pull request is read on one page: past this many places, only their number is given. */
const placesMax = 40;

/** The most characters that are shown of a source line. */
const lineMax = 300;

/** Returns the changes as Markdown for a pull request. */
export function changesMarkdown(changes: readonly RunChange[]): string {
  if (changes.length === 0) return "No results changed.\n";
  const more = `in ${reportsFolder}/accepted.html`;
  const parts = changes.map((change) => runMarkdown(change, more));
  return `${["## Accepted results", tallyOf(changes), ...parts].join("\n\n")}\n`;
}

/** Returns what one run changes as Markdown; `more` says where the places are that are left out. */
export function runMarkdown(change: RunChange, more: string): string {
  const rest = (count: number) =>
    count > placesMax ? [`- and ${count - placesMax} more ${more}`.trimEnd()] : [];
  const { run, sources, results } = change;
  const parts = [`### ${code(run.id)}: ${text(getRunTitle(run))}`, code(run.command.join(" "))];
  for (const kind of headlines) {
    const held = placesOfKind(change, kind);
    if (held.length === 0) continue;
    const lines = held.slice(0, placesMax).map(({ file, place }) => `- ${placeLine(file, place)}`);
    parts.push(`**${headings[kind]}**`, [...lines, ...rest(held.length)].join("\n"));
  }
  for (const file of sources) parts.push(`**Input** ${digestLine(file)}`, ...linesOf(file, rest));
  for (const file of results) parts.push(`**Output** ${digestLine(file)}`, ...linesOf(file, rest));
  return parts.filter((part) => part !== "").join("\n\n");
}

function placeLine(
  file: FileChange,
  { name, before, after, lineBefore, lineAfter }: ValueChange,
): string {
  const at = [lineBefore, lineAfter].map((line) => (line === undefined ? "–" : String(line)));
  return `${text(name)}: ${value(before)} → ${value(after)} (${code(file.path)}:${at.join(" → ")})`;
}

function digestLine({ path, before, after, diff }: FileChange): string {
  if (diff.as === "withheld") return `${code(path)}: changed (withheld)`;
  const short = (sha256: string | undefined) => sha256?.slice(0, 12) ?? "none";
  return `${code(path)}: ${short(before)} → ${short(after)}`;
}

function linesOf(
  { diff }: FileChange,
  rest: (count: number) => readonly string[],
): readonly string[] {
  if (diff.as === "digests" || diff.as === "withheld") return [];
  if (diff.as === "lines") {
    const shown = diff.lines.slice(0, placesMax).map(diffLine);
    return [["```diff", ...shown, "```"].join("\n"), ...rest(diff.lines.length)];
  }
  const rows = diff.places
    .slice(0, placesMax)
    .map(
      ({ pointer, before, after }) =>
        `| ${[code(pointer), value(before), value(after)].join(" | ")} |`,
    );
  const table = ["| JSON pointer | before | after |", "|---|---|---|", ...rows].join("\n");
  return [
    `<details><summary>${diff.places.length} ${diff.places.length === 1 ? "change" : "changes"}</summary>\n\n${table}\n\n</details>`,
    ...rest(diff.places.length),
  ];
}

function diffLine({ side, text: line }: LineChange): string {
  const signs = { before: "-", after: "+", both: " " } as const;
  return `${signs[side]}${cut(line, lineMax).replaceAll("```", "` ` `")}`;
}

function value(json: string | undefined): string {
  return json === undefined ? "nothing" : code(cut(json, 80));
}

export function cut(text: string, max: number): string {
  return text.length > max ? `${text.slice(0, max - 1)}…` : text;
}

/** Returns a Markdown code span that is safe inside a table cell. */
export function code(raw: string): string {
  const safe = raw.replaceAll("|", "\\|").replaceAll(/\s+/g, " ");
  const longest = Math.max(0, ...[...safe.matchAll(/`+/g)].map(([ticks]) => ticks.length));
  const fence = "`".repeat(longest + 1);
  return longest === 0 ? `\`${safe}\`` : `${fence} ${safe} ${fence}`;
}

/** Escapes text so that GitHub renders no markup, mentions nobody and links no issue. */
export function text(raw: string): string {
  const words = raw.replaceAll(/\s+/g, " ").replaceAll(/[\\`*_{}[\]<>|#]/g, "\\$&");
  return words.replaceAll(/[@#]/g, "$&<!-- -->");
}
