import GithubSlugger from "github-slugger";
import ts from "typescript";
import { renderCodeBlock, renderMarkdownPage, toMarkdownBlocks } from "./markdown.ts";

type Declaration = {
  readonly name: string;
  readonly isType: boolean;
  readonly code: string;
  readonly comment: string;
};

/** Returns the API reference of a module from its self-contained declaration file: values first, then types. */
export function renderApiReference(module: string, declarations: string): string {
  const source = ts.createSourceFile("module.d.ts", declarations, ts.ScriptTarget.Latest, true);
  // Declarations with the same name share one entry: the overloads of a function, or a value and a type.
  const entries = [
    ...Map.groupBy(source.statements.flatMap(parseDeclarations), ({ name }) => name),
  ];
  const sections = [
    {
      title: "Functions and values",
      members: entries.filter(([, overloads]) => overloads.some((it) => !it.isType)),
    },
    {
      title: "Types",
      members: entries.filter(([, overloads]) => overloads.every((it) => it.isType)),
    },
  ];
  const slugger = new GithubSlugger();
  const anchors = new Map(
    sections.flatMap(({ members }) => members.map(([name]) => [name, slugger.slug(name)] as const)),
  );
  const blocks = sections.flatMap(({ title, members }) =>
    members.length === 0
      ? []
      : [`## ${title}`, ...members.flatMap(([name, all]) => renderEntry(name, all, anchors))],
  );
  const introduction = `This page lists the exports of the \`${module}\` module, and the types that they refer to.`;
  return renderMarkdownPage(`${module} API reference`, [introduction, ...blocks]);
}

/** Renders an entry. A `{@link name}` tag becomes code, which links to the name's entry where Markdown allows it. */
function renderEntry(
  name: string,
  declarations: readonly Declaration[],
  anchors: ReadonlyMap<string, string>,
): readonly string[] {
  const linkTag = /\{@link\s+([^\s}]+)\s*\}/g;
  const removeTags = (text: string) => text.replaceAll(linkTag, "`$1`");
  const renderComment = (comment: string) => {
    const linked = new Set([...comment.matchAll(linkTag)].map(([, target]) => target));
    const addLink = (code: string, target: string) =>
      linked.has(target) && anchors.has(target) ? `[${code}](#${anchors.get(target)})` : code;
    return toMarkdownBlocks(removeTags(comment), () => "ts").map((block) =>
      block.startsWith("```") ? block : block.replaceAll(/`([^`]+)`/g, addLink),
    );
  };
  const comments = new Set(declarations.map(({ comment }) => comment));
  return [
    `### \`${name}\``,
    renderCodeBlock("ts", removeTags(declarations.map(({ code }) => code).join("\n"))),
    ...[...comments].flatMap(renderComment),
  ];
}

function parseDeclarations(statement: ts.Statement): readonly Declaration[] {
  if (ts.isImportDeclaration(statement)) return [];
  const comment = getDocComment(statement);
  if (ts.isExportDeclaration(statement)) {
    const { exportClause } = statement;
    const hasNamedExports = exportClause !== undefined && ts.isNamedExports(exportClause);
    return (hasNamedExports ? exportClause.elements : []).map((element) => ({
      name: element.name.text,
      isType: statement.isTypeOnly || element.isTypeOnly,
      code: `export { ${element.getText()} };`,
      comment: getDocComment(element) || comment,
    }));
  }
  const declaration = ts.isVariableStatement(statement)
    ? statement.declarationList.declarations[0]
    : statement;
  const name = declaration?.getChildren().find(ts.isIdentifier)?.text;
  if (name === undefined) throw new Error(`This declaration has no name: ${statement.getText()}`);
  const isType = ts.isTypeAliasDeclaration(statement) || ts.isInterfaceDeclaration(statement);
  const code = statement
    .getText()
    .replace(/^(export )?declare /, "$1")
    .replaceAll("\t", "  ");
  return [{ name, isType, code, comment }];
}

function getDocComment(node: ts.Node): string {
  const comment = node.getChildren().findLast(ts.isJSDoc)?.getText() ?? "";
  return comment
    .replaceAll(/^\/\*\*\s*(?:\* )?|\s*\*\/$|^[ \t]*\* ?/gm, "")
    .replaceAll(/^@deprecated /gm, "\nDeprecated. ")
    .replaceAll(/\s*@alias\b/g, "");
}
