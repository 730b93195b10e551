/** Text or an element. A string always stays text. */
export type Content = string | Node;

export function createElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  ...children: readonly Content[]
): HTMLElementTagNameMap[Tag] {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

/** Returns a link if `url` is a web address, and nothing otherwise. */
export function createWebLink(url: string | null, label: string): readonly Content[] {
  if (url === null || !/^https?:\/\//.test(url)) return [];
  return [" ", Object.assign(createElement("a", label), { href: url })];
}

/** Returns a list of terms and values, without the terms that have no value. */
export function createFacts(
  facts: readonly (readonly [term: string, ...value: (Content | null | undefined)[]])[],
): HTMLElement {
  const items = facts.flatMap(([term, ...parts]) => {
    const value = parts.filter((part) => part !== null && part !== undefined);
    return value.length === 0 ? [] : [createElement("dt", term), createElement("dd", ...value)];
  });
  return Object.assign(createElement("dl", ...items), { className: "receipts-facts not-content" });
}
