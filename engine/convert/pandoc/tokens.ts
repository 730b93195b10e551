// The syntax that Pandoc and Quarto add to CommonMark. A pattern that can lack its end either extends to the end of the
// text, or stops at its own next start, so that a scan takes linear time.
import type { Range } from "../../markdown/markdown-layout.ts";

export type Token = Range & { readonly kind: keyof typeof patterns; readonly raw: string };

const attribute = /[#.]\p{L}[\p{L}\w:.-]*|-|=\w+|[\w.-]+ *= *(?:"[^"]*"|'[^']*'|[^\s"'{},]+)/u;
const attributes = String.raw`\{\s*(?:(?:${attribute.source})(?:[\s,]+|(?=\})))+\}`;

/** A formula never contains a code block, a `:::` line, a comment or masked text. */
const inFormula = "(?!```|\\n *:::|<!--|\\ufffc)";
const inParagraph = String.raw`(?!\n[ \t>]*\n)${inFormula}`;
const textGroup = String.raw`text\{[^{}]*\}`;

const patterns = {
  comment: /<!--.*?(?:-->|$)/su.source,
  otherComment:
    /\\begin\{comment\}.*?(?:\\end\{comment\}|$)|(?<=\n)\[(?:\/\/|comment)\]: *(?:#|<>) [^\n]*/su
      .source,
  metadata:
    /(?<=\n\n|-->\n)--- *\n(?:#[^\n]*\n)*[\w-]+:(?:(?!\n---)[^\ufffc])*?\n(?:---|\.\.\.) *(?=\n|$)/u
      .source,
  shortcode: /\{\{<(?:(?!\{\{<)[^\ufffc])*?>\}\}/u.source,
  embed:
    /<(?<element>script|style|iframe|svg|video|audio|template|noscript)(?=[\s>])(?:[^<>]*\/>|.*?(?:<\/\k<element>\s*>|$))/su
      .source,
  displayFormula: String.raw`\$\$(?:${inParagraph}.)+?\$\$`,
  environment: String.raw`\\begin\{(?<name>[a-z]+\*?)\}(?:${inFormula}(?!\\begin\{\k<name>\}).)*?\\end\{\k<name>\}`,
  // Pandoc's rule: no space inside a sign, and no digit after the second.
  inlineFormula: String.raw`\$(?!\s)(?:\\${textGroup}|\\(?!${textGroup}).|${inParagraph}[^$\\\x60])+(?<![^\\]\s)\$(?!\d)`,
  escape: /\\[^\n\ufffc]/u.source,
  division:
    /:(?<=(?:^|\n)[ \t>]*(?:[-*+] +|\d+\. +)?:)::+(?: *\{[^{}`\ufffc]*\})?(?:(?!<!--)[^\n])*/u
      .source,
  tag: /<\/?[a-z][\w-]*(?:\s(?:"[^"\ufffc]*"|'[^'\n]*'|(?!\n\n)[^<>"'`$\ufffc])*)?\/?>/u.source,
  openingBracket: /\^?\[/u.source,
  closingBracket: String.raw`\](?:${attributes})?`,
  attributes,
};

const kinds = Object.keys(patterns) as readonly Token["kind"][];
const anyToken = new RegExp(kinds.map((kind) => `(?<${kind}>${patterns[kind]})`).join("|"), "gisu");

/** Returns the first token at or after an offset. */
export function findToken(text: string, from: number): Token | undefined {
  anyToken.lastIndex = from;
  const match = anyToken.exec(text);
  const kind = kinds.find((each) => match?.groups?.[each] !== undefined);
  if (match === null || kind === undefined) return undefined;
  return { kind, raw: match[0], start: match.index, end: anyToken.lastIndex };
}
