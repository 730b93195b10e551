import type { Range } from "../../markdown/markdown-layout.ts";
import { UnusableFileError } from "../../unusable-file.ts";
import { formatExcerpt, type Notes, wholePost } from "../notes.ts";
import type { Source } from "../source/source.ts";
import { isHidden } from "./attributes.ts";
import { createCodeFinder } from "./code-finder.ts";
import { constructs, type Mark, maskText, type Opening } from "./marks.ts";
import { findToken, type Token } from "./tokens.ts";

type Scan = {
  readonly text: string;
  readonly notes: Notes;
  readonly marks: Mark[];
  /** The front matter, and any later YAML blocks. */
  readonly metadata: Range[];
  /** The elements and `:::` blocks that are not closed yet, by name. */
  readonly unclosed: Map<string, Opening[]>;
  readonly brackets: Token[];
};

const voidElements = /^(?:br|hr|img|input|source|link|meta|embed|col|wbr)$/;
const formulaEnvironments =
  /^\\begin\{(?:equation|align|flalign|gather|multline|eqnarray|split|cases|array|\w*matrix)/;

const scanners: Record<Token["kind"], (token: Token, scan: Scan) => void> = {
  comment: scanComment,
  otherComment: (token, scan) => drop(token, "a comment", scan),
  metadata: scanMetadata,
  shortcode: scanEmbed,
  embed: scanEmbed,
  displayFormula: (token, scan) => markFormula(token, token.raw.slice(2, -2), scan),
  inlineFormula: (token, scan) => markFormula(token, token.raw.slice(1, -1), scan),
  environment: (token, scan) =>
    formulaEnvironments.test(token.raw)
      ? markFormula(token, token.raw, scan)
      : scanEmbed(token, scan),
  escape: () => undefined,
  division: (token, scan) =>
    (/^:+\s*$/.test(token.raw) ? close : open)(token, constructs.division, scan),
  tag: scanTag,
  openingBracket: (token, scan) => scan.brackets.push(token),
  closingBracket: scanClosingBracket,
  attributes: (token, scan) => scan.marks.push({ ...token, kind: "attributes" }),
};

/** Marks Pandoc's syntax outside the code of a post, and erases its hidden text. Throws `UnusableFileError`. */
export function scanPost(source: Source, notes: Notes): Pick<Scan, "marks" | "metadata"> {
  const marks = source.cells.map(
    (cell): Mark => ({ kind: "cell", start: cell.start, end: cell.end, cell }),
  );
  const text = maskText(source.text, marks);
  const scan: Scan = { text, notes, marks, metadata: [], unclosed: new Map(), brackets: [] };
  let at = scanFrontMatter(source, scan);
  const code = createCodeFinder(source, marks);
  for (let token = findToken(text, at); token; token = findToken(text, at)) {
    const enclosing = code.findAt(token.start);
    at = (enclosing ?? token).end;
    if (enclosing) continue;
    scanners[token.kind](token, scan);
    code.skip(token);
  }
  for (const { start, raw } of [...scan.unclosed.values()].flat())
    if (isHidden(raw)) eraseRest(start, "hidden block", scan);
  return scan;
}

/** Returns the offset after the front matter. */
function scanFrontMatter(source: Source, scan: Scan): number {
  const start = scan.text.search(/\S|$/);
  const rest = scan.text.slice(start);
  if (!/^---+[ \t]*\n(?:[ \t]*\n|#.*\n)*[ "']*[\w-]+["' ]*:/.test(rest)) return 0;
  const [block] = /^[^\ufffc]*?\n(?:---+|\.\.\.)[ \t]*(?=\n|$)/.exec(rest) ?? [];
  if (block === undefined)
    throw new UnusableFileError(
      `${source.locate(wholePost)}: the front matter is not closed. End it with a line of three dashes.`,
    );
  scanMetadata({ start, end: start + block.length }, scan);
  return start + block.length;
}

function scanMetadata({ start, end }: Range, scan: Scan): void {
  scan.metadata.push({ start, end });
  scan.marks.push({ kind: "erased", start, end, isBlock: true });
}

function scanComment(token: Token, scan: Scan): void {
  if (token.raw.endsWith("-->")) drop(token, "a comment", scan);
  else eraseRest(token.start, "comment", scan);
}

function scanEmbed(token: Token, scan: Scan): void {
  const excerpt = formatExcerpt(token.raw);
  if (/^<style|^\{\{< *(?:fa|iconify|pagebreak)\b/i.test(excerpt)) {
    drop(token, excerpt, scan);
    return;
  }
  scan.notes.addTask(token, `${excerpt} is dropped. Write its content in MDX`);
  erase(token, scan);
}

function markFormula({ kind, start, end }: Token, tex: string, { marks }: Scan): void {
  marks.push({ kind: "formula", start, end, tex, isDisplay: kind !== "inlineFormula" });
}

function scanTag(token: Token, scan: Scan): void {
  const { raw } = token;
  const [name = ""] = /[\w-]+/.exec(raw.toLowerCase()) ?? [];
  if (raw.startsWith("</")) close(token, name, scan);
  else if (!voidElements.test(name) && !raw.endsWith("/>")) open(token, name, scan);
  else if (isHidden(raw)) drop(token, "a hidden element", scan);
  else scan.marks.push({ ...token, kind: "opening", name });
}

function open(token: Token, name: string, { marks, unclosed }: Scan): void {
  const opening: Opening = { ...token, kind: "opening", name };
  if (!unclosed.has(name)) unclosed.set(name, []);
  unclosed.get(name)?.push(opening);
  marks.push(opening);
}

function close({ start, end }: Token, name: string, scan: Scan): void {
  const opening = scan.unclosed.get(name)?.pop();
  if (opening && isHidden(opening.raw)) {
    const description = `the hidden block ${formatExcerpt(opening.raw)}, with any cells in it`;
    drop({ start: opening.start, end }, description, scan);
  } else scan.marks.push({ kind: "closing", start, end, name, opening: opening?.start });
}

/** Marks `^[a footnote]` and `[a span]{.class}`. Other brackets are left to the parser. */
function scanClosingBracket({ raw: closing, start, end }: Token, scan: Scan): void {
  const { text, marks } = scan;
  const bracket = scan.brackets.pop();
  const raw = closing.slice(1);
  const isFootnote = bracket?.raw === constructs.footnote && !/[(^]/.test(text.charAt(end));
  if (raw === "" && !isFootnote) return;
  // As in [text][label]{.class}, the attributes belong to a link or a picture.
  if (bracket === undefined || (!isFootnote && text.charAt(bracket.start - 1) === "]"))
    marks.push({ kind: "attributes", start: start + 1, end, raw });
  else if (isHidden(raw)) drop({ start: bracket.start, end }, "hidden text", scan);
  else {
    const name = raw === "" ? constructs.footnote : constructs.span;
    marks.push({ ...bracket, kind: "opening", name, raw });
    marks.push({ kind: "closing", start, end, name, opening: bracket.start });
  }
}

function eraseRest(start: number, noun: string, scan: Scan): void {
  const rest = { start, end: scan.text.length };
  scan.notes.addTask(
    rest,
    `this ${noun} has no end, so the rest of the post is dropped. Close it, and convert again`,
  );
  erase(rest, scan);
}

function drop(range: Range, description: string, scan: Scan): void {
  scan.notes.addDropped(range, description);
  erase(range, scan);
}

function erase({ start, end }: Range, { text, marks }: Scan): void {
  // A comment between two lines of a paragraph must not divide it.
  const isBlock = start === 0 || text.endsWith("\n\n", start) || text.startsWith(":::", start);
  marks.push({ kind: "erased", start, end, isBlock });
}
