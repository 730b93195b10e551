import type { ShikiConfig } from "@astrojs/markdown-remark";
import { bosatsuTokens } from "../../lib/grammar/bosatsu-tokens.ts";
import { type LanguageDefinition, toTextMate } from "../../lib/grammar/textmate.ts";

type Transformer = NonNullable<ShikiConfig["transformers"]>[number];

/**
 * The highlighting roles, with their TextMate scopes. The theme gives each role a placeholder colour, which the
 * transformer below turns into a CSS class. The content security policy forbids inline styles, and classes work in
 * both the light and the dark theme.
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

const plainColour = "#000000";

export const codeTheme = {
  name: "receipts",
  type: "light" as const,
  colors: { "editor.foreground": plainColour, "editor.background": "#ffffff" },
  settings: [
    ...roles.map(({ scopes }, index) => ({
      scope: [...scopes],
      settings: { foreground: getRoleColour(index) },
    })),
    // Interpolated code does not take the string's colour.
    { scope: ["meta.embedded"], settings: { foreground: plainColour } },
  ],
};

/** Gives each token the class of its role, and removes every style attribute. */
const roleClasses: Transformer = {
  name: "role-classes",
  pre(node) {
    node.properties["style"] = undefined;
  },
  span(node) {
    const role = findRole(String(node.properties["style"] ?? ""));
    node.properties["style"] = undefined;
    if (role !== undefined) node.properties["class"] = `c-${role}`;
  },
};

/** Disables the highlighter's limit of half a second per line, which a busy machine can exceed. */
const withoutTimeLimit: Transformer = {
  name: "without-time-limit",
  preprocess(_, options) {
    options.tokenizeTimeLimit = 0;
  },
};

/** The transformers that apply to every code block. */
export const codeTransformers: Transformer[] = [withoutTimeLimit, roleClasses];

/**
 * Returns a transformer that numbers the lines and gives each an id. With the anchor `ledger`, line 3 is `#ledger-L3`,
 * and with an empty anchor it is `#L3`. The numbers are excluded from the tab order and from copied text.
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
export function getCodeLanguage(name: string): "sql" | "js" | "ts" | "plaintext" {
  if (name.endsWith(".sql")) return "sql";
  if (name.endsWith(".cjs")) return "js";
  return name.endsWith(".ts") ? "ts" : "plaintext";
}

/** This project's own grammars, in addition to those that come with Shiki. */
export const codeLanguages: LanguageDefinition[] = [toTextMate(bosatsuTokens)];

function getRoleColour(index: number): string {
  return `#${(index + 1).toString(16).padStart(6, "0")}`;
}

function findRole(style: string): string | undefined {
  const colour = /color:\s*(#[0-9a-f]{6})/i.exec(style)?.[1]?.toLowerCase();
  return roles.find((_, index) => getRoleColour(index) === colour)?.name;
}
