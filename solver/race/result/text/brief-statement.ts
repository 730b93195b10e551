import { isExplicitStep } from "../../common/step-text.ts";
import { readToken } from "../../sql/tokens.ts";
import { formatValue } from "../abridge.ts";
import type { TracedStatement } from "../diagnosis/types.ts";

/** The most characters of a string value. */
const valueCharactersMax = 24;

/** Ways to shorten a statement, from the least loss to the most. */
const abbreviations: readonly (readonly [RegExp, string])[] = [
  [/"(\w+)"/g, "$1"],
  [/\b(select (?:distinct )?)[^()']{40,}? (from) /i, "$1… $2 "],
  [/, \w+ = (?:current_timestamp|now\(\))(?=,| where )/i, ", …"],
  [/ (join) [^()]{40,}? (where) /i, " $1 … $2 "],
  [/\b[a-z_]\w*\.(?=[a-z_])/gi, ""],
  [/ returning [\w ,*]+$/i, " …"],
  [/ (?:order by [\w ,]+?|limit \d+)(?= for |$)/i, " …"],
  [/::\w+/g, ""],
  [/^(insert into [^\s(]+) ?\([^()]{30,}\)/i, "$1 (…)"],
];

/** Returns a statement on one line of at most `width` characters, with its parameters in place and without comments. */
export function formatBriefStatement(
  { text, parameters }: Pick<TracedStatement, "text" | "parameters">,
  width: number,
): string {
  if (isExplicitStep(text)) return shortenMiddle(text.replace("-- ", ""), width);
  const strings: string[] = [];
  // Strings are set aside while the code around them is shortened.
  const reserve = (value: string) => `\0${strings.push(value) - 1}\0`;
  const restore = (code: string) =>
    code.replace(/\0(\d+)\0/g, (_, index) => strings[Number(index)] ?? "");
  let code = "";
  for (let offset = 0; offset < text.length; ) {
    const token = readToken(text, offset);
    offset += token.text.length;
    if (token.kind === "blockComment" || token.kind === "lineComment") code += " ";
    else if (token.kind !== "quoted" || token.text.startsWith('"')) code += token.text;
    else code += reserve(shortenMiddle(token.text.replace(/\s+/g, " "), valueCharactersMax));
  }
  code = code.replace(/\$(\d+)\b/g, (name, number) => {
    const value = parameters[Number(number) - 1];
    return value === undefined ? name : reserve(formatLiteral(value));
  });
  code = code.replace(/\s+/g, " ").trim();
  for (const [pattern, replacement] of abbreviations)
    if (restore(code).length > width) code = code.replace(pattern, replacement);
  return shortenMiddle(restore(code), width);
}

/** Returns a value as a SQL literal, shortened if it is long. */
export function formatLiteral(value: TracedStatement["parameters"][number]): string {
  const text = formatValue(value);
  const isBare = typeof value !== "string" || /^(?:-?\d+(?:\.\d+)?|true|false)$/.test(value);
  return isBare ? text : shortenMiddle(`'${text}'`, valueCharactersMax);
}

/** Shortens a text to `width` characters. A statement's conditions are at its end, so both ends are kept. */
export function shortenMiddle(text: string, width: number): string {
  const characters = [...text];
  if (characters.length <= width) return text;
  const tailLength = Math.floor((width - 1) * 0.4);
  const head = characters.slice(0, width - 1 - tailLength);
  return [...head, "…", ...characters.slice(characters.length - tailLength)].join("");
}
