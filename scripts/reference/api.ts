import GithubSlugger from "github-slugger";
import { type Declaration, type Option, parseDeclarations } from "./declarations.ts";
import {
  renderCodeBlock,
  renderMarkdownPage,
  toInlineMarkdown,
  toMarkdownBlocks,
} from "./markdown.ts";

/** The declarations that share a name: the overloads of a function, or a value and a type. */
type Entry = { readonly name: string; readonly declarations: readonly Declaration[] };

/** Maps each name to the anchor of its entry. */
type Anchors = ReadonlyMap<string, string>;

const linkTag = /\{@link\s+([^\s}]+)\s*\}/g;

/** Returns the API reference of a module from its self-contained declaration file: values, then types. */
export function renderApiReference(module: string, text: string): string {
  const entries = [...Map.groupBy(parseDeclarations(text), ({ name }) => name)].map(
    ([name, declarations]): Entry => ({ name, declarations }),
  );
  const { values = [], types = [] } = Object.groupBy(entries, getSection);
  const slugger = new GithubSlugger();
  const anchors = new Map([...values, ...types].map(({ name }) => [name, slugger.slug(name)]));
  const current = [...values, ...types].flatMap(({ declarations }) => declarations);
  const renderSection = (title: string, members: readonly Entry[]) =>
    members.length === 0
      ? []
      : [`## ${title}`, ...members.flatMap((entry) => renderEntry(entry, current, anchors))];
  return renderMarkdownPage(`${module} API reference`, [
    `This page lists the exports of the \`${module}\` module, and the types that they refer to. In a table of options, \`?\` marks an optional field.`,
    ...renderSection("Functions and values", values),
    ...renderSection("Types", types),
  ]);
}

function getSection({ declarations }: Entry): "values" | "types" {
  // A value that is not exported is declared only because a type refers to it.
  const isValue = declarations.some(({ isType, code }) => !isType && code.startsWith("export"));
  return isValue ? "values" : "types";
}

function renderEntry(
  { name, declarations }: Entry,
  all: readonly Declaration[],
  anchors: Anchors,
): readonly string[] {
  const heading = `### \`${name}\``;
  const comments = [...new Set(declarations.map(({ comment }) => comment))].flatMap((comment) =>
    renderComment(comment, anchors),
  );
  // A type that only describes options is not repeated after their table.
  const users = all.filter(({ references }) => references.includes(name));
  if (users.length > 0 && users.every(({ optionTypes }) => optionTypes.includes(name))) {
    const links = new Set(users.map((user) => renderLink(user.name, anchors)));
    return [heading, ...comments, `Its fields are listed under ${[...links].join(", ")}.`];
  }
  // Overloads with the same options share the table of the first.
  const tables = Map.groupBy(declarations, ({ options }) => options.map((it) => it.name).join());
  return [
    heading,
    renderCode(declarations, anchors),
    ...comments,
    ...[...tables.values()].flatMap(([first]) => renderOptions(first?.options ?? [], anchors)),
  ];
}

/** Renders the declarations as a code block. The site turns the names in `links=` into links. */
function renderCode(declarations: readonly Declaration[], anchors: Anchors): string {
  const links = [...new Set(declarations.flatMap(({ references }) => references))]
    .filter((name) => anchors.has(name))
    .map((name) => `${name}#${anchors.get(name)}`);
  const code = declarations.map((it) => it.code.replaceAll(linkTag, "`$1`")).join("\n");
  return renderCodeBlock(links.length === 0 ? "ts" : `ts links=${links.join(",")}`, code);
}

function renderOptions(options: readonly Option[], anchors: Anchors): readonly string[] {
  const rows = options.map(({ name, isOptional, type, comment }) => [
    `\`${name}${isOptional ? "?" : ""}\``,
    renderType(type, anchors),
    renderInlineComment(comment, anchors),
  ]);
  if (rows.length === 0) return [];
  const lines = [["Option", "Type", "Description"], ["---", "---", "---"], ...rows].map(
    (cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`,
  );
  return [lines.join("\n")];
}

/** Renders a type as inline code, in which the capitalized names link to their entries. */
function renderType(type: string, anchors: Anchors): string {
  const parts = type.split(/(?<!")\b([A-Z]\w*)/);
  if (!parts.some((part, index) => index % 2 === 1 && anchors.has(part))) return `\`${type}\``;
  const linked = parts.map((part, index) =>
    index % 2 === 1 && anchors.has(part)
      ? `[${part}](#${anchors.get(part)})`
      : toInlineMarkdown(part),
  );
  return `<code>${linked.join("")}</code>`;
}

/** Renders a doc comment. A `{@link name}` tag becomes code, which links to the name's entry where Markdown allows it. */
function renderComment(comment: string, anchors: Anchors): readonly string[] {
  const linked = new Set([...comment.matchAll(linkTag)].map(([, target]) => target));
  const addLink = (code: string, target: string) =>
    linked.has(target) && anchors.has(target) ? renderLink(target, anchors) : code;
  return toMarkdownBlocks(comment.replaceAll(linkTag, "`$1`"), () => "ts").map((block) =>
    block.startsWith("```") ? block : block.replaceAll(/`([^`]+)`/g, addLink),
  );
}

function renderInlineComment(comment: string, anchors: Anchors): string {
  return renderComment(comment.replaceAll(/\s+/g, " ").trim(), anchors).join("");
}

function renderLink(name: string, anchors: Anchors): string {
  return `[\`${name}\`](#${anchors.get(name)})`;
}
