import { element, type Markup } from "../markup/markup.ts";

/**
 * Returns a JSON document as a tree that folds, open at its top. Each value has an id to link to: the file's
 * name and its JSON pointer. `rows` words how many entries a branch has.
 */
export function jsonTree(document: unknown, file: string, rows: (count: number) => string): Markup {
  const node = (value: unknown, id: string, key?: string): Markup => {
    const label = key === undefined ? undefined : [element("span", { class: "key" }, key), " "];
    const entries = typeof value === "object" && value !== null ? Object.entries(value) : [];
    if (entries.length === 0) {
      const kind = typeof value === "string" ? "text" : "exact";
      return element("div", { class: `leaf ${kind}`, id }, label, JSON.stringify(value));
    }
    const [left, right] = Array.isArray(value) ? "[]" : "{}";
    const size = element("span", { class: "size" }, rows(entries.length));
    return element(
      "details",
      { open: key === undefined, id },
      element("summary", {}, label, left, size, right),
      entries.map(([name, child]) =>
        node(child, `${id}/${name.replaceAll("~", "~0").replaceAll("/", "~1")}`, name),
      ),
    );
  };
  return node(document, file);
}
