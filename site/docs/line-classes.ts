import type { ShikiConfig } from "@astrojs/markdown-remark";

type Transformer = NonNullable<ShikiConfig["transformers"]>[number];

/** Marks the added and removed lines of a block whose meta string is `diff`. */
export const diffLines: Transformer = {
  name: "diff-lines",
  line(node, number) {
    if (this.options.meta?.__raw !== "diff") return;
    const sign = this.source.split("\n")[number - 1]?.[0];
    if (sign === "+" || sign === "-") this.addClassToHast(node, sign === "+" ? "added" : "removed");
  },
};

/**
 * Marks the padding before the second column of a race's trace, so that a phone can narrow it. The text is unchanged.
 * The rule under the calls' names shows where the column starts.
 */
export const traceColumns: Transformer = {
  name: "trace-columns",
  line(node, number) {
    const column = /^ *─+ {20,}(?=─)/m.exec(this.source)?.[0].length;
    const line = this.source.split("\n")[number - 1] ?? "";
    const [padding, rest] = [line.slice(0, column), line.slice(column)];
    if (column === undefined || rest === "" || !/^.{0,9} +$/.test(padding)) return;
    const children = [{ type: "text" as const, value: padding }];
    node.children = [
      { type: "element", tagName: "span", properties: { class: "first-column" }, children },
      { type: "text", value: rest },
    ];
  },
};
