import type { ShikiConfig } from "@astrojs/markdown-remark";
import { bosatsuTokens } from "./bosatsu-tokens.ts";
import { type LanguageDefinition, textMateOf } from "./textmate.ts";

type Transformer = NonNullable<ShikiConfig["transformers"]>[number];

/**
 * The highlighting roles. The theme gives each a placeholder colour, which the transformer below turns into a
 * class. The content security policy forbids inline styles, and classes work in both themes.
 */
const roles = [
  { name: "comment", scopes: ["comment", "punctuation.definition.comment"] },
  {
    name: "keyword",
    scopes: ["keyword", "storage", "keyword.operator.word", "keyword.operator.expression"],
  },
  { name: "operator", scopes: ["keyword.operator"] },
  {
    name: "type",
    scopes: [
      "entity.name.type",
      "entity.name.class",
      "support.type",
      "support.class",
      "storage.type.sql",
    ],
  },
  { name: "string", scopes: ["string", "punctuation.definition.string"] },
  {
    name: "number",
    scopes: ["constant.numeric", "constant.language", "constant.character.escape"],
  },
  { name: "function", scopes: ["entity.name.function", "support.function"] },
  {
    name: "key",
    scopes: ["support.type.property-name", "variable.other.property", "entity.name.tag"],
  },
  { name: "punctuation", scopes: ["punctuation", "meta.brace"] },
] as const;

const plain = "#000000";

export const codeTheme = {
  name: "receipts",
  type: "light" as const,
  colors: { "editor.foreground": plain, "editor.background": "#ffffff" },
  settings: [
    ...roles.map(({ scopes }, index) => ({
      scope: [...scopes],
      settings: { foreground: colourOf(index) },
    })),
    // Interpolated code does not take the string's colour.
    { scope: ["meta.embedded"], settings: { foreground: plain } },
  ],
};

/** Gives each token the class of its role, and takes away every style attribute. */
const roleClasses: Transformer = {
  name: "role-classes",
  pre(node) {
    node.properties["style"] = undefined;
  },
  span(node) {
    const role = roleOf(String(node.properties["style"] ?? ""));
    node.properties["style"] = undefined;
    if (role !== undefined) node.properties["class"] = `c-${role}`;
  },
};

/** Colours each line to its end. The highlighter would give up after half a second, as on a busy machine. */
const withoutTimeLimit: Transformer = {
  name: "without-time-limit",
  preprocess(_, options) {
    options.tokenizeTimeLimit = 0;
  },
};

/** What every block of code goes through. */
export const codeTransformers: Transformer[] = [withoutTimeLimit, roleClasses];

/**
 * Numbers the lines and makes each a place that can be linked to: line 3 of `ledger` is
 * `#ledger-L3`, and without an anchor it is `#L3`. The numbers stay out of the keyboard's way and out of what is copied.
 */
export function lineNumbers(anchor: string): Transformer {
  return {
    name: "line-numbers",
    pre(node) {
      this.addClassToHast(node, "numbered");
    },
    line(node, line) {
      const id = anchor === "" ? `L${line}` : `${anchor}-L${line}`;
      node.properties["id"] = id;
      node.children.unshift({
        type: "element",
        tagName: "a",
        properties: { class: "number", href: `#${id}`, tabindex: "-1", "aria-hidden": "true" },
        children: [{ type: "text", value: String(line) }],
      });
    },
  };
}

/** Returns the highlighting language for a file name. */
export function codeLanguageOf(name: string): "sql" | "js" | "ts" | "plaintext" {
  if (name.endsWith(".sql")) return "sql";
  if (name.endsWith(".cjs")) return "js";
  return name.endsWith(".ts") ? "ts" : "plaintext";
}

/** Languages of our own, beside those that come with the highlighter. */
export const codeLanguages: LanguageDefinition[] = [textMateOf(bosatsuTokens)];

function colourOf(index: number): string {
  return `#${(index + 1).toString(16).padStart(6, "0")}`;
}

function roleOf(style: string): string | undefined {
  const colour = /color:\s*(#[0-9a-f]{6})/i.exec(style)?.[1]?.toLowerCase();
  return roles.find((_, index) => colourOf(index) === colour)?.name;
}
