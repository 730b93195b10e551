import type { PhrasingContent } from "mdast";
import { formatExcerpt } from "../notes.ts";
import { parseAttributes } from "../pandoc/attributes.ts";
import { constructs, type Mark, type Opening } from "../pandoc/marks.ts";
import { listNodes, type SourceNode } from "../pandoc/parse-marked.ts";
import { keptElements } from "../pandoc/visible-tree.ts";
import { convertInlineCode } from "./cells.ts";
import type { Context } from "./context.ts";
import { convertInlineFormula } from "./formulas.ts";
import { checkLink, listLeftovers, listMarkup } from "./leftovers.ts";
import { convertPicture } from "./pictures.ts";
import { createTag, createText, joinTexts, trimLine } from "./white-space.ts";

/** The dropped elements whose tags separate two words. */
const blockElements =
  /^(?::::|p|div|li|t[dhr]|d[dt]|h[1-6r]|br|summary|(?:fig)?caption|center|blockquote|pre)$/;

/** Converts the content of a paragraph, heading or table cell. */
export function convertLine(nodes: readonly SourceNode[], context: Context): PhrasingContent[] {
  return trimLine(convertInlines(nodes, context));
}

/** Returns a picture that stands alone, and its caption. Returns undefined for any other paragraph. */
export function convertFigure(
  nodes: readonly SourceNode[],
  context: Context,
): readonly PhrasingContent[][] | undefined {
  const [first, ...rest] = nodes.filter(({ node }) => node.type !== "text" || node.value.trim());
  if (first?.node.type !== "image" || rest.some(({ mark }) => mark?.kind !== "attributes"))
    return undefined;
  const alt = findAlt(rest[0]) ?? getPlainText(first.children);
  for (const { mark } of rest) if (mark?.kind === "attributes") listMarkup(mark, context);
  const picture = convertPicture({ ...first.node, alt }, first, context);
  return [picture ? [picture] : [], convertLine(first.children, context)];
}

function convertInlines(nodes: readonly SourceNode[], context: Context): PhrasingContent[] {
  return joinTexts(
    nodes.flatMap((source, at) =>
      source.mark
        ? convertMark(source.mark, source.children, nodes[at - 1], context)
        : convertInline(source, nodes[at + 1], context),
    ),
  );
}

function convertInline(
  source: SourceNode,
  next: SourceNode | undefined,
  context: Context,
): readonly PhrasingContent[] {
  const { node, children } = source;
  switch (node.type) {
    case "text":
      listLeftovers(node.value, source, context);
      return [node];
    case "inlineCode":
      return [
        { ...node, value: convertInlineCode(node.value.replaceAll(/\n */g, " "), source, context) },
      ];
    case "image": {
      const alt = [getPlainText(children), findAlt(next)].filter(Boolean).join(". ");
      const picture = convertPicture({ ...node, alt }, source, context);
      return picture ? [picture] : convertInlines(children, context);
    }
    case "imageReference":
      context.notes.addTask(
        source,
        "a picture by reference is not copied, and has no caption. Write ![text](./FILE)",
      );
      return [{ ...node, alt: getPlainText(children) }];
    case "link":
    case "linkReference":
      if (node.type === "link") checkLink(node.url, source, context);
      return [{ ...node, children: convertInlines(children, context) }];
    case "emphasis":
    case "strong":
    case "delete": {
      const content = convertInlines(children, context);
      return trimLine(content).length > 0 ? [{ ...node, children: content }] : content;
    }
    case "break":
    case "footnoteReference":
      return [node];
    default:
      throw new Error(`${context.source.locate(source)}: unexpected ${node.type} in a line`);
  }
}

function convertMark(
  mark: Mark,
  content: readonly SourceNode[],
  previous: SourceNode | undefined,
  context: Context,
): readonly PhrasingContent[] {
  switch (mark.kind) {
    case "formula":
      return convertInlineFormula(mark, context);
    case "opening":
      return convertElement(mark, content, context);
    case "closing":
      return blockElements.test(mark.name) ? [createText("\n")] : [];
    case "attributes": {
      // Prose can have a set such as {n=3}.
      const isAttached =
        previous !== undefined && /^(?:link|image|inlineCode)/.test(previous.node.type);
      if (!isAttached && !/[{\s][#.]\p{L}|^\{(?:-\}|tbl-)/u.test(mark.raw))
        return [createText(mark.raw)];
      listMarkup(mark, context);
      return [];
    }
    default:
      throw new Error(`${context.source.locate(mark)}: unexpected ${mark.kind} mark in a line`);
  }
}

function convertElement(
  mark: Opening,
  content: readonly SourceNode[],
  context: Context,
): readonly PhrasingContent[] {
  const { name, raw } = mark;
  const { classes, values } = parseAttributes(raw);
  const { src, alt = "", href, title = null, ...others } = values;
  const listOthers = () => {
    // The first bare word is the name of the tag.
    const words = classes.slice(1).filter(Boolean);
    for (const each of [...Object.entries(others).map((pair) => pair.join("=")), ...words])
      context.notes.addDropped(mark, `the attribute ${formatExcerpt(each)}`);
  };
  const children = convertInlines(content, context);
  if (name === constructs.footnote) return addFootnote(mark, trimLine(children), context);
  if (name === "br") return [createTag("<br />")];
  if (name === "img" && src) {
    listOthers();
    const url = src.replaceAll("&amp;", "&");
    return [convertPicture({ type: "image", url, alt, title }, mark, context) ?? createText(alt)];
  }
  if (name === "a" && href && children.length > 0) {
    listOthers();
    checkLink(href, mark, context);
    const label = children.flatMap((each) => (each.type === "link" ? each.children : each));
    return [{ type: "link", url: href.replaceAll("&amp;", "&"), title, children: label }];
  }
  if (keptElements.includes(name) && children.length > 0) {
    if (/\s\S/.test(raw)) context.notes.addDropped(mark, `the attributes of ${formatExcerpt(raw)}`);
    return [createTag(`<${name}>`), ...children, createTag(`</${name}>`)];
  }
  listMarkup(mark, context);
  return blockElements.test(name) ? [createText("\n"), ...children] : children;
}

function addFootnote(
  mark: Opening,
  children: PhrasingContent[],
  context: Context,
): readonly PhrasingContent[] {
  if (children.length === 0) {
    context.notes.addTask(
      mark,
      "this footnote is empty, or is shown in the text. Write it as [^label]",
    );
    return [createText(" ")];
  }
  do context.state.footnoteCount += 1;
  while (context.references.has(`note-${context.state.footnoteCount}`));
  const identifier = `note-${context.state.footnoteCount}`;
  context.footnotes.push({
    type: "footnoteDefinition",
    identifier,
    children: [{ type: "paragraph", children }],
  });
  return [{ type: "footnoteReference", identifier }];
}

function findAlt(next: SourceNode | undefined): string | undefined {
  const mark = next?.mark;
  return mark?.kind === "attributes" ? parseAttributes(mark.raw).values["fig-alt"] : undefined;
}

function getPlainText(nodes: readonly SourceNode[]): string {
  const parts = listNodes(nodes).map(({ node, mark }) => {
    if (mark?.kind === "formula") return mark.tex;
    if (mark?.kind === "attributes") return mark.raw;
    if (mark || node.type === "break") return " ";
    return "value" in node ? node.value : "";
  });
  return parts.join("").replaceAll(/\s+/g, " ").trim();
}
