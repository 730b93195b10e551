import type { Notes } from "../notes.ts";
import { isHidden } from "./attributes.ts";
import { constructs } from "./marks.ts";
import type { SourceNode } from "./parse-marked.ts";

/** The HTML elements that stay in the post, without their attributes. */
export const keptElements = [
  "b",
  "i",
  "u",
  "s",
  "em",
  "strong",
  "sub",
  "sup",
  "kbd",
  "code",
  "del",
  "mark",
];

const containers = [constructs.division, constructs.footnote, "a", ...keptElements];

/** Makes the content between two marks the children of the first, and removes the nodes that attributes hide. */
export function buildVisibleTree(
  nodes: readonly SourceNode[],
  notes: Notes,
): readonly SourceNode[] {
  const siblings = nest(nodes.filter(({ mark }) => mark?.kind !== "erased"));
  return removeHiddenInlines(removeHiddenSections(siblings, notes), notes).map((node) => ({
    ...node,
    children: buildVisibleTree(node.children, notes),
  }));
}

function nest(nodes: readonly SourceNode[]): readonly SourceNode[] {
  const nested: SourceNode[] = [];
  for (const node of nodes) {
    const { mark, end } = node;
    const isEnd = mark?.kind === "closing" && containers.includes(mark.name);
    const at = isEnd ? nested.findLastIndex((it) => it.mark && it.start === mark.opening) : -1;
    const [opening, ...children] = at < 0 ? [] : nested.splice(at);
    nested.push(opening ? { ...opening, end, children } : node);
  }
  return nested;
}

/** A hidden heading hides everything up to the next heading of its level. */
function removeHiddenSections(nodes: readonly SourceNode[], notes: Notes): readonly SourceNode[] {
  const visible: SourceNode[] = [];
  const sections: { readonly depth: number; readonly start: number; end: number }[] = [];
  let current: (typeof sections)[number] | undefined;
  for (const source of nodes) {
    const { node, start, end, children } = source;
    if (node.type === "heading" && node.depth <= (current?.depth ?? Infinity)) {
      const hides = children.some(({ mark }) => mark && "raw" in mark && isHidden(mark.raw));
      current = hides ? { depth: node.depth, start, end } : undefined;
      if (current) sections.push(current);
    }
    if (current) current.end = end;
    else visible.push(source);
  }
  for (const section of sections)
    notes.addDropped(section, "a hidden section, with any cells in it");
  return visible;
}

/** Removes a link, picture or code span that is followed by `{.hidden}`, or by a format such as `{=latex}`. */
function removeHiddenInlines(nodes: readonly SourceNode[], notes: Notes): readonly SourceNode[] {
  const visible: SourceNode[] = [];
  for (const node of nodes) {
    const { mark, end } = node;
    const isCode = visible.at(-1)?.node.type === "inlineCode";
    if (
      mark?.kind === "attributes" &&
      (isHidden(mark.raw) || (isCode && mark.raw.startsWith("{=")))
    ) {
      const { start } = visible.pop() ?? node;
      notes.addDropped({ start, end }, "a hidden or raw link, picture or text");
    } else visible.push(node);
  }
  return visible;
}
