// Dropped markup leaves white space, which the writer would preserve as character references.
import type { Html, PhrasingContent, Text } from "mdast";

export function createText(value: string): Text {
  return { type: "text", value };
}

export function createTag(value: string): Html {
  return { type: "html", value };
}

/** Joins adjacent texts. No line then starts or ends with a tag, which MDX could read as a block. */
export function joinTexts(nodes: readonly PhrasingContent[]): PhrasingContent[] {
  const joined: PhrasingContent[] = [];
  for (const node of nodes) {
    const last = joined.at(-1);
    if (node.type !== "text") joined.push(node);
    else if (last?.type === "text") last.value += node.value;
    else if (last?.type !== "break") joined.push(createText(node.value));
    else if (!isBlank(node)) joined.push(createText(node.value.trimStart()));
  }
  return joined.map((node, at) => {
    const next = joined[at + 1];
    if (node.type === "break" && (next === undefined || next.type === "html"))
      return createTag("<br />");
    if (node.type !== "text") return node;
    const value = node.value.replaceAll(/[ \t\n]+/g, (space) =>
      space.includes("\n") ? "\n" : " ",
    );
    return createText(joined[at - 1]?.type === "html" ? value.replace(/^\n/, " ") : value);
  });
}

/** Removes the white space at both ends of joined nodes. */
export function trimLine(nodes: readonly PhrasingContent[]): PhrasingContent[] {
  const first = nodes.findIndex((node) => !isBlank(node));
  const last = nodes.findLastIndex((node) => !isBlank(node));
  return nodes.slice(first, last + 1).map((node, at, { length }) => {
    if (node.type !== "text") return node;
    const value = at === 0 ? node.value.trimStart() : node.value;
    return createText(at === length - 1 ? value.trimEnd() : value);
  });
}

function isBlank(node: PhrasingContent): boolean {
  return node.type === "break" || (node.type === "text" && node.value.trim() === "");
}
