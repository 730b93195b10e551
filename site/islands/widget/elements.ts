import { type Attributes, attributesOf, type Markup, mark } from "../../markup/markup.ts";

/** Anything that a widget can show: views from `views/`, live nodes and text. Text is never parsed as HTML. */
export type Content = Markup | Node | readonly Content[];

/** Creates an element. A string in the place of the attributes is its class. */
export function element<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  attributes: string | Attributes,
  ...content: readonly Content[]
): HTMLElementTagNameMap[Name] {
  const all = typeof attributes === "string" ? { class: attributes || undefined } : attributes;
  return initialized(document.createElement(name), all, content);
}

/** Replaces the children of an element. */
export function fill(place: Element, ...content: readonly Content[]): void {
  place.replaceChildren(...nodesOf(content, place.namespaceURI));
}

export function button(
  label: Content,
  attributes: string | Attributes,
  press: () => unknown,
): HTMLButtonElement {
  const made = element("button", attributes, label);
  made.type = "button";
  made.addEventListener("click", () => void press());
  return made;
}

export function buttonRow(...buttons: readonly Content[]): HTMLElement {
  return element("div", "controls", buttons);
}

/** Creates the area for progress, results and failures. Screen readers announce each change of it. */
export function statusArea(className = "result"): HTMLElement {
  return element("div", { class: className, role: "status" });
}

/** Replaces the content of a status area with one paragraph for each line. */
export function say(status: Element, ...lines: readonly Content[]): void {
  fill(status, lines.map(line));
}

export function line(content: Content): HTMLElement {
  return element("p", "", content);
}

export function verdictLine(verdict: string, word: string, content: Content): HTMLElement {
  return line([mark(verdict, word), " ", content]);
}

export function downloadLink(label: string, name: string, file: Blob): HTMLElement {
  return element("a", { download: name, href: URL.createObjectURL(file) }, label);
}

function initialized<Made extends Element>(
  made: Made,
  attributes: Attributes,
  content: Content,
): Made {
  for (const [name, value] of attributesOf(attributes)) made.setAttribute(name, value);
  fill(made, content);
  return made;
}

function nodesOf(content: Content, around: string | null): readonly (Node | string)[] {
  if (content === undefined) return [];
  if (typeof content === "string" || content instanceof Node) return [content];
  if (!("tag" in content)) return content.flatMap((it) => nodesOf(it, around));
  const { tag, attributes, children } = content;
  const namespace = tag === "svg" ? "http://www.w3.org/2000/svg" : around;
  return [initialized(document.createElementNS(namespace, tag), attributes, children)];
}
