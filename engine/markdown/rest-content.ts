// Writes results as reStructuredText that shows them as text.
import type { MarkerContent } from "./render-value.ts";
import type { RestMarker } from "./rest-markers.ts";

/** Inline syntax, hyphens that Sphinx would join into a dash, and a final `::`, which would announce a literal block. */
const markup = /[\\`*|]|_(?![\p{L}\p{N}])|(?<![\p{L}\p{N}])_|(?<=-)-|(?<=:):$/gu;

/** A text that cannot be taken for the start of a list, a field, a comment or a rule. */
const plainStart = /^(?!\w+[.)](?: |$))(?:[\p{L}\p{N}]|[-+$]\d)/u;

/** Returns the text between a marker's comments, with LF line endings. */
export function renderRestContent(content: MarkerContent, marker: RestMarker): string {
  const lines = renderLines(content, marker);
  const isSubstitution = lines[0]?.startsWith(".. |");
  const indented = (isSubstitution ? lines : ["", ...lines, ""]).map((line) =>
    (marker.indentation + line).trimEnd(),
  );
  return `\n${indented.join("\n")}\n${marker.indentation}`;
}

/** Returns whether a marker has the content. The blank lines around a substitution or a block do not count. */
export function showsRestContent(content: MarkerContent, marker: RestMarker): boolean {
  const lines = renderLines(content, marker).map((line) => line.trimEnd());
  return lines[0]?.startsWith(".. ") === true && lines.join("\n") === marker.lines.join("\n");
}

/** Keeps what the author chose: the name of a substitution, and the argument and options of a directive. */
function renderLines(content: MarkerContent, { lines: previous }: RestMarker): readonly string[] {
  const [first = ""] = previous;
  if (content.kind === "value") {
    const [, substitution] = /^(\.\. +\|.+?\| +replace::)/.exec(first) ?? [];
    const text = escapeText(content.text);
    return [substitution === undefined ? text : `${substitution} ${text}`];
  }
  const options = previous
    .slice(1, [...previous, ""].indexOf(""))
    .map((line) => `   ${line.trim()}`)
    .filter((line) => line.startsWith("   :") && !line.startsWith("   :header-rows:"));
  if (content.kind === "table") {
    const start = first.startsWith(".. list-table::") ? [first, ...options] : [".. list-table::"];
    // docutils rejects a table that has only a heading.
    const heading = content.rows.length > 1 ? ["   :header-rows: 1"] : [];
    const cells = content.rows.flatMap((row) =>
      row.map((cell, column) => `   ${column === 0 ? "*" : " "} - ${escapeText(cell)}`),
    );
    return [...start, ...heading, "", ...cells];
  }
  // It rejects an empty code block too.
  if (content.text.trim() === "") return [];
  const isCode = /^\.\. (?:code|code-block|sourcecode)::/.test(first);
  const lines = content.text.trimEnd().split(/[\n\u2028\u2029]/);
  const start = isCode ? [first, ...options] : [".. code:: text"];
  return [...start, "", ...lines.map((line) => `   ${line}`)];
}

/** Returns a text on one line. A backslash before a space, or at the end, displays as nothing. */
function escapeText(value: string): string {
  const text = value.replaceAll(/[ \t\r\n\u2028\u2029]+/g, " ").trim();
  return `${plainStart.test(text) ? "" : "\\ "}${text.replaceAll(markup, "\\$&")}`;
}
