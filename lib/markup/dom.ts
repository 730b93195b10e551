import { type Attributes, type Markup, toAttributePairs } from "./markup.ts";

/** Anything that a widget can show: markup, live nodes and text. Text is never parsed as HTML. */
export type Content = Markup | Node | readonly Content[];

/** Replaces the children of an element. */
export function setContent(parent: Element, ...content: readonly Content[]): void {
  parent.replaceChildren(...toNodes(content, parent.namespaceURI));
}

export function initializeElement<NodeType extends Element>(
  node: NodeType,
  attributes: Attributes,
  content: Content,
): NodeType {
  for (const [name, value] of toAttributePairs(attributes)) node.setAttribute(name, value);
  setContent(node, content);
  return node;
}

function toNodes(content: Content, parentNamespace: string | null): readonly (Node | string)[] {
  if (content === undefined) return [];
  if (typeof content === "string" || content instanceof Node) return [content];
  if (!("tag" in content)) return content.flatMap((child) => toNodes(child, parentNamespace));
  const { tag, attributes, children } = content;
  const namespace = tag === "svg" ? "http://www.w3.org/2000/svg" : parentNamespace;
  return [initializeElement(document.createElementNS(namespace, tag), attributes, children)];
}

/** Returns an element that the build rendered inside a widget. Throws if it is missing. */
export function queryRequired<ElementType extends HTMLElement = HTMLElement>(
  host: ParentNode,
  selector: string,
): ElementType {
  const match = host.querySelector<ElementType>(selector);
  if (match === null) throw new Error(`the widget has no ${selector}`);
  return match;
}
