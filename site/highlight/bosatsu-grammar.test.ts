import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createShikiHighlighter } from "@astrojs/markdown-remark/shiki";
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { bosatsuTokens } from "../../lib/grammar/bosatsu-tokens.ts";
import { contextualWords, reservedWords } from "../../solver/bosatsu/parse/keyword.ts";
import { parse } from "../../solver/bosatsu/parse/parse.ts";
import type { Region } from "../../solver/bosatsu/tree/source.ts";
import { codeLanguages, codeTheme, codeTransformers } from "./code.ts";
import { roleByTokenClass } from "./roles.ts";
import { type OpenRules, tokenizeLine } from "./tokenize.ts";

/** These tests check that the highlighters agree with the language's own parser. */

const highlighter = await createShikiHighlighter({ langs: codeLanguages, theme: codeTheme });

/**
 * Returns the highlighting role (such as "keyword") that the build-time highlighter gives each character, or "plain"
 * if it gives none.
 */
async function getBuildRoles(text: string): Promise<readonly string[]> {
  const root = await highlighter.codeToHast(text, "bosatsu", {
    wrap: null,
    transformers: codeTransformers,
  });
  const roles: string[] = [];
  collectRoles(root, "plain", roles);
  return roles;
}

/** Returns the highlighting role that the editor's highlighter gives each character. */
function getEditorRoles(text: string): readonly string[] {
  let open: OpenRules = [];
  return text.split("\n").flatMap((line, index) => {
    const { tokens, open: stillOpen } = tokenizeLine(line, bosatsuTokens, open);
    open = stillOpen;
    const roles: string[] = index === 0 ? [] : ["plain"];
    let from = 0;
    for (const { end, class: name } of tokens) {
      for (; from < end; from += 1)
        roles.push(name === undefined ? "plain" : roleByTokenClass[name]);
    }
    return roles;
  });
}

function collectRoles(node: object, role: string, roles: string[]): void {
  const { value, properties, children } = nodeSchema.parse(node);
  const className = String(properties["class"] ?? "");
  const innerRole = className.startsWith("c-") ? className.slice(2) : role;
  for (let index = 0; index < value.length; index += 1) roles.push(innerRole);
  for (const child of children) collectRoles(child, innerRole, roles);
}

/** The fields that these tests read from a node of the highlighter's syntax tree. */
const nodeSchema = z.object({
  value: z.string().default(""),
  properties: z.record(z.string(), z.unknown()).default({}),
  children: z.array(z.looseObject({})).default([]),
});

/** A span of source code that the parser recognizes, with the highlighting roles that are valid for it. */
type SourceSpan = {
  readonly label: string;
  readonly region: Region;
  readonly roles: readonly string[];
};

const nameRoles = ["plain", "function"];

function collectSpans(node: unknown, spans: SourceSpan[] = []): readonly SourceSpan[] {
  if (typeof node !== "object" || node === null) return spans;
  const span = toSpan(Object.fromEntries(Object.entries(node)));
  if (span !== undefined) spans.push(span);
  for (const child of Object.values(node)) collectSpans(child, spans);
  return spans;
}

function toSpan({ tag, text, name, region, literal }: Readonly<Record<string, unknown>>) {
  if (!isRegion(region)) return undefined;
  // Names of values, types and packages, wherever they are declared or listed.
  if (tag === undefined && typeof text === "string") {
    return { label: `name ${text}`, region, roles: getNameRoles(text) };
  }
  if (tag === "name") return { label: "name", region, roles: getNameRoles(String(name)) };
  if (tag !== "literal" || typeof literal !== "object" || literal === null) return undefined;
  const kind = "tag" in literal ? String(literal.tag) : "";
  return { label: kind, region, roles: literalRoles.get(kind) ?? [] };
}

/**
 * Returns the roles that a name may have. The source region of an operator's name also includes the keyword
 * `operator`.
 */
function getNameRoles(text: string): readonly string[] {
  if (text === "True" || text === "False") return ["number"];
  if (/^[A-Z]/.test(text)) return ["type"];
  return /^[a-z]/.test(text) ? nameRoles : [...nameRoles, "keyword", "operator"];
}

const literalRoles: ReadonlyMap<string, readonly string[]> = new Map([
  ["int", ["number"]],
  ["float", ["number"]],
  ["char", ["string"]],
  ["string", ["string", "number"]],
]);

function isRegion(value: unknown): value is Region {
  return typeof value === "object" && value !== null && "start" in value && "end" in value;
}

function listBosatsuFiles(directory: string): readonly string[] {
  const root = join(import.meta.dirname, "../..", directory);
  const paths = readdirSync(root, { recursive: true, encoding: "utf8" }).sort();
  return paths.filter((path) => path.endsWith(".bosatsu")).map((path) => join(root, path));
}

describe("the build and editor highlighters agree with the parser", () => {
  const directories = ["solver/bosatsu/library", "solver/bosatsu/cases", "content/demos"];
  for (const path of directories.flatMap(listBosatsuFiles)) {
    test(path.slice(path.lastIndexOf("/") + 1), async () => {
      const text = readFileSync(path, "utf8");
      const parsed = parse({ path, text });
      if (!parsed.ok) throw new Error(`${path} does not parse`);
      const roles = await getBuildRoles(text);
      expect(roles.length).toBe(text.trimEnd().length);
      const isNonWhitespace = (index: number) => !/\s/.test(text.charAt(index));
      const editorRoles = getEditorRoles(text.trimEnd());
      const disagreements = roles.flatMap((role, index) => {
        if (role === editorRoles[index] || !isNonWhitespace(index)) return [];
        const line = text.slice(0, index).split("\n").length;
        return [
          `line ${line}: ${text.charAt(index)} is ${role} in the build, ${editorRoles[index]} in the editor`,
        ];
      });
      expect(disagreements).toEqual([]);
      const mismatches = collectSpans(parsed.output).flatMap(
        ({ label, region, roles: allowed }) => {
          const rolesInSpan = roles.slice(region.start, region.end);
          // The end of a line has no role.
          const spanRoles = new Set(
            rolesInSpan.filter((_, index) => text[region.start + index] !== "\n"),
          );
          const unexpectedRoles = [...spanRoles].filter((role) => !allowed.includes(role));
          if (unexpectedRoles.length === 0) return [];
          const line = text.slice(0, region.start).split("\n").length;
          return [
            `line ${line}: ${label} \`${text.slice(region.start, region.end)}\`: ${unexpectedRoles}`,
          ];
        },
      );
      expect(mismatches).toEqual([]);
    });
  }
});

describe("every keyword is highlighted as a keyword", () => {
  // In each example, `@` marks the start of the keyword.
  const examples: Readonly<Record<string, string>> = {
    as: "from A import b @as c",
    case: "  @case _: 1",
    def: "@def f(x): x",
    elif: "  @elif x: 1",
    else: "  @else: 1",
    enum: "@enum A: B",
    exists: "x: @exists a. a = 1",
    export: "@export x",
    exposes: "@exposes A/B",
    external: "@external x: Int",
    for: "x = [y @for y in z]",
    forall: "x: @forall a. a -> a = y",
    from: "@from A import b",
    if: "x = 1 @if y else 2",
    import: "from A @import b",
    in: "x = [y for y @in z]",
    loop: "  @loop x:",
    match: "x = @match y:",
    matches: "x = y @matches Some(_)",
    operator: "@operator + = add",
    package: "@package A/B",
    recur: "  @recur x:",
    struct: "@struct A(b)",
    type: "@type A = Int",
  };
  const keywords: readonly string[] = [...reservedWords, ...contextualWords];

  test("every keyword has a test example", () => {
    expect(Object.keys(examples)).toEqual(keywords.toSorted());
  });

  for (const [word, example] of Object.entries(examples)) {
    test(word, async () => {
      const roles = await getBuildRoles(example.replace("@", ""));
      const index = example.indexOf("@");
      expect(new Set(roles.slice(index, index + word.length))).toEqual(new Set(["keyword"]));
    });
  }

  test("a keyword is not highlighted as a prefix of a longer name, and neither is a contextual keyword that is used as a name", async () => {
    for (const word of keywords) {
      const roles = await getBuildRoles(`y = (${word}s_x, 1)`);
      expect(roles[5], word).not.toBe("keyword");
    }
    for (const word of contextualWords) {
      const roles = await getBuildRoles(`y = f(${word}, 1)`);
      expect(roles[6], word).not.toBe("keyword");
    }
  });
});
