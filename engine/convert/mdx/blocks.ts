import type { Blockquote, ListItem, PhrasingContent, Table } from "mdast";
import { createNotes, formatExcerpt } from "../notes.ts";
import { parseAttributes } from "../pandoc/attributes.ts";
import type { Opening } from "../pandoc/marks.ts";
import { parseMarked, type SourceNode } from "../pandoc/parse-marked.ts";
import { scanPost } from "../pandoc/scan.ts";
import { buildVisibleTree } from "../pandoc/visible-tree.ts";
import { convertCell } from "./cells.ts";
import { convertCodeBlock } from "./code-blocks.ts";
import type { Context } from "./context.ts";
import { convertDisplayFormula } from "./formulas.ts";
import { convertFigure, convertLine } from "./inlines.ts";
import { checkLink, checkListMarkers, listMarkup } from "./leftovers.ts";

type Block = Blockquote["children"][number];

export function convertBlocks(nodes: readonly SourceNode[], context: Context): Block[] {
  // A footnote stays near its reference, because an inline value in it is computed at its place among the cells.
  return nodes.flatMap((node) => [...convertBlock(node, context), ...context.footnotes.splice(0)]);
}

function convertBlock(source: SourceNode, context: Context): readonly Block[] {
  const { node, mark, children } = source;
  if (mark?.kind === "cell") return convertCell(mark.cell, context);
  if (mark?.kind === "opening") return convertDivision(mark, children, context);
  if ("identifier" in node && !context.references.has(node.identifier)) {
    context.notes.addDropped(source, "a footnote or link that no visible text refers to");
    return [];
  }
  switch (node.type) {
    case "code":
      return convertCodeBlock(node, source, context);
    case "heading": {
      const title = convertLine(children, context);
      return title.length > 0 ? [{ ...node, children: title }] : [];
    }
    case "blockquote":
    case "footnoteDefinition":
      return [{ ...node, children: convertBlocks(children, context) }];
    case "list":
      return [{ ...node, children: children.map((item) => convertItem(item, context)) }];
    case "table":
      return [{ ...node, children: convertRows(children, context) }];
    case "definition":
      checkLink(node.url, source, context);
      return [node];
    case "thematicBreak":
      // `--- ---` is the rule of a Pandoc table with two columns.
      if (/-- +--/.test(context.source.text.slice(source.start, source.end)))
        context.notes.addTask(source, "this table is shown as text. Put | between its columns");
      return [node];
    default:
      checkListMarkers(source, context);
      return convertParagraph(children, context);
  }
}

/** Divides a paragraph at its display formulas, which are blocks in MDX. */
function convertParagraph(nodes: readonly SourceNode[], context: Context): readonly Block[] {
  const blocks: Block[] = [];
  const addText = (part: readonly SourceNode[]) => {
    const lines = convertFigure(part, context) ?? [convertLine(part, context)];
    for (const children of lines)
      if (children.length > 0) blocks.push({ type: "paragraph", children });
  };
  let first = 0;
  for (const [at, { mark }] of nodes.entries()) {
    if (mark?.kind !== "formula" || !mark.isDisplay) continue;
    addText(nodes.slice(first, at));
    blocks.push(...convertDisplayFormula(mark, context));
    first = at + 1;
  }
  addText(nodes.slice(first));
  return blocks;
}

function convertItem({ node, children }: SourceNode, context: Context): ListItem {
  const blocks = convertBlocks(children, context);
  const item: ListItem = node.type === "listItem" ? node : { type: "listItem", children: [] };
  // Without blank lines, a new block could continue the one before it.
  const spread =
    item.spread === true ||
    blocks.slice(1).some((it) => it.type !== "list" || (it.start ?? 1) !== 1);
  return { ...item, spread, children: blocks };
}

function convertRows(rows: readonly SourceNode[], context: Context): Table["children"] {
  return rows.map((row) => ({
    type: "tableRow",
    children: row.children.map((cell) => ({
      type: "tableCell",
      children: convertLine(cell.children, context),
    })),
  }));
}

/** Turns a callout or a margin note into a quotation. Any other `:::` block leaves only its content. */
function convertDivision(
  mark: Opening,
  content: readonly SourceNode[],
  context: Context,
): readonly Block[] {
  const { classes, values } = parseAttributes(mark.raw);
  // `::: {.callout-tip}` and `::: aside` are valid, and `::: {.aside} Some words` is not.
  const isValid = /^:+ *(?:\{.*\}|[^\s:]+)[\s:]*$/s.test(mark.raw);
  const kind = classes.find((name) => /^(?:callout(?:-\w+)?|column-margin|aside)$/.test(name));
  const { title, ...others } = values;
  if (!isValid)
    context.notes.addTask(
      mark,
      `the line ${formatExcerpt(mark.raw)} is dropped. Restore any text that it has`,
    );
  else if (kind === undefined) listMarkup(mark, context);
  else if (Object.keys(others).length > 0)
    context.notes.addDropped(mark, `the callout's options: ${Object.keys(others).join(", ")}`);
  if (kind === undefined) return convertBlocks(content, context);

  const [, word = "note"] = /^callout-(\w+)/.exec(kind) ?? [];
  const heading = !title && content[0]?.node.type === "heading" ? content[0] : undefined;
  const words = heading
    ? convertLine(heading.children, context)
    : convertTitle(title || word.replace(/^./, (letter) => letter.toUpperCase()), mark, context);
  const children = convertBlocks(content.slice(heading ? 1 : 0), context);
  const plain = words.flatMap((each) => (each.type === "strong" ? each.children : each));
  if (plain.length > 0)
    children.unshift({ type: "paragraph", children: [{ type: "strong", children: plain }] });
  return [{ type: "blockquote", children }];
}

/** Converts the Markdown in a callout's attribute. It is parsed as a heading, so that "1. Install" is no list. */
function convertTitle(title: string, mark: Opening, context: Context): PhrasingContent[] {
  const notes = createNotes();
  const source = { ...context.source, text: `# ${title.replaceAll("\n", " ")}`, cells: [] };
  const [heading] = buildVisibleTree(
    parseMarked(source.text, scanPost(source, notes).marks),
    notes,
  );
  const words = convertLine(heading?.children ?? [], { ...context, source, notes });
  // The offsets of these notes refer to the title alone, so each gets the place of the callout.
  for (const { kind, message } of notes.list())
    (kind === "task" ? context.notes.addTask : context.notes.addDropped)(mark, message);
  return words;
}
