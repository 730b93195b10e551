import type { Code } from "mdast";
import type { Range } from "../../markdown/markdown-layout.ts";
import { UnusableFileError } from "../../unusable-file.ts";
import { createPartFinder, formatExcerpt } from "../notes.ts";
import { isHidden, parseAttributes } from "../pandoc/attributes.ts";
import { isIndentedMarkup } from "../pandoc/code-finder.ts";
import { maskCharacter } from "../pandoc/marks.ts";
import { convertCell, createListing } from "./cells.ts";
import type { Context } from "./context.ts";

/** Converts fenced or indented code into a cell or a listing. Throws `UnusableFileError`. */
export function convertCodeBlock(
  node: Code,
  { start, end }: Range,
  context: Context,
): readonly Code[] {
  const { source, notes } = context;
  const range = { start, end };
  const code = node.value;
  const [fence] = /^(?:`{3,}|~{3,})/.exec(source.text.slice(start, end)) ?? [];
  if (fence) checkClosed(fence, code, range, context);
  const info = `${node.lang ?? ""} ${node.meta ?? ""}`.trim();
  const mayHide = code.includes(maskCharacter) || isIndentedMarkup(source.text, range);
  if (mayHide || info.startsWith("{=")) {
    notes.addTask(
      range,
      `this ${fence ? "raw block" : "indented markup"} is dropped. Rewrite it in MDX`,
    );
    return [];
  }
  if (isHidden(info)) {
    notes.addDropped(range, "a hidden code block");
    return [];
  }
  const find = createPartFinder(source.text, range);
  for (const [include] of code.matchAll(/\{\{< *include .*/g))
    notes.addTask(
      find(include),
      `${formatExcerpt(include)} is kept as typed. Replace it with the file's content`,
    );
  // An attribute such as receipt=ID would execute a listing.
  if (/[\s=,]/.test(info))
    notes.addDropped({ start, end: start }, `the attributes in ${formatExcerpt(info)}`);
  const [, language] = /^\{(\w+)[ ,}]/.exec(info) ?? [];
  if (language === undefined) return [createListing(info, code)];
  const options = parseAttributes(info).values;
  // Jupyter never executes the code in a Markdown cell.
  return convertCell({ ...range, language, code, options }, context, !source.isJupyter);
}

/** After a missing fence, code and prose change places, so hidden cells and comments would be shown. */
function checkClosed(fence: string, code: string, range: Range, { source }: Context): void {
  const text = source.text.slice(range.start, range.end);
  const hasEnd = new RegExp(`\\n[ \\t>]*${fence}+[ \\t]*$`).test(text);
  if (hasEnd && !new RegExp(`^ {0,3}${fence}+ *\\{\\w`, "m").test(code)) return;
  throw new UnusableFileError(
    `${source.locate({ ...range, end: range.start + 1 })}: the code block is not closed. Add its closing fence, and indent all its lines as far as the opening one.`,
  );
}
