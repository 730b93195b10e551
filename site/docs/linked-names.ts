import type { ShikiConfig } from "@astrojs/markdown-remark";

type Transformer = NonNullable<ShikiConfig["transformers"]>[number];

/**
 * Links the names that a block's meta string lists, as in `links=Name#anchor,Other#other`. Markdown has no links in
 * code, and the API reference needs them for its types.
 */
export const linkedNames: Transformer = {
  name: "linked-names",
  preprocess(code, options) {
    const links = /^links=(\S+)/.exec(options.meta?.__raw ?? "")?.[1]?.split(",") ?? [];
    options.decorations = links.flatMap((link) => {
      const [name = "", anchor] = link.split("#");
      return [...code.matchAll(/[\w$]+/g)]
        .filter(([word]) => word === name)
        .map(({ index }) => ({
          start: index,
          end: index + name.length,
          tagName: "a",
          properties: { href: `#${anchor}` },
          alwaysWrap: true,
        }));
    });
  },
};
