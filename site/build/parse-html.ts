import { type Node, parse } from "ultrahtml";

const startTagPattern = /<[a-z][\w:-]*(?:\s+[\w:-]+(?:="[^"]*")?)*\s*\/?(?=>)/gi;

/** Parses built HTML. ultrahtml ends a tag at its first `>`, so any inside an attribute value is escaped first. */
export function parseHtml(html: string): Node {
  return parse(html.replaceAll(startTagPattern, (tag) => tag.replaceAll(">", "&gt;")));
}
