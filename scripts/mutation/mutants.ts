import ts from "typescript";
import type { Mutation } from "./mutation.ts";
import { isTypeFallback, listMutations } from "./operators.ts";

/** One small change to a source file, which the tests are expected to detect. */
export type Mutant = {
  readonly file: string;
  /** The 1-based line number. */
  readonly line: number;
  /** The text of that line without indentation, which identifies the mutant even when lines move. */
  readonly code: string;
  readonly before: string;
  readonly after: string;
};

/** A source text that contains all of its mutants, each behind a runtime switch. */
export type InstrumentedSource = { readonly text: string; readonly mutants: readonly Mutant[] };

/** The name of the switch in an instrumented file. */
const switchName = "__mutation";

/** The name of a loop's iteration counter in an instrumented file. */
const counterName = "__iterations";

/**
 * Rewrites a file so that it contains every mutant behind `__mutation.on(number)`, numbered from `firstNumber`. Each
 * loop calls `__mutation.tick(iterations)`, to detect mutants that never end. Top-level code and `throw` statements
 * are not mutated.
 */
export function instrument(file: string, source: string, firstNumber: number): InstrumentedSource {
  const tree = ts.createSourceFile(file, source, ts.ScriptTarget.ES2024, true);
  const lines = source.split("\n");
  const mutants: Mutant[] = [];

  const registerMutant = (node: ts.Node, { before, after, offset = 0 }: Mutation): number => {
    const { line } = tree.getLineAndCharacterOfPosition(node.getStart() + offset);
    mutants.push({ file, line: line + 1, code: lines[line]?.trim() ?? "", before, after });
    return firstNumber + mutants.length - 1;
  };

  const wrapWithMutants = (node: ts.Node, text: string): string =>
    listMutations(node).reduce((original, change) => {
      const switchCall = `${switchName}.on(${registerMutant(node, change)})`;
      return ts.isExpressionStatement(node)
        ? `{if(${switchCall}){}else{${original}}}`
        : `(${switchCall}?(${change.text}):(${original}))`;
    }, text);

  const render = (node: ts.Node, isInFunction: boolean): string => {
    if (isExcluded(node)) return node.getText();
    const areChildrenInFunction = isInFunction || ts.isFunctionLike(node);
    let text = "";
    let position = node.getStart();
    for (const child of getChildren(node)) {
      text += source.slice(position, child.getStart()) + render(child, areChildrenInFunction);
      position = child.end;
    }
    text += source.slice(position, node.end);
    if (ts.isIterationStatement(node, false)) text = `{let ${counterName} = 0;${text}}`;
    if (isInFunction) text = wrapWithMutants(node, text);
    // The tick goes outside the switches, so that it also counts when a mutant removes the body.
    return isBodyOfLoop(node) ? `{${switchName}.tick(${counterName} += 1);${text}}` : text;
  };

  const text = getChildren(tree).reduce(
    (output, child) => ({
      text: output.text + source.slice(output.position, child.getStart()) + render(child, false),
      position: child.end,
    }),
    { text: `const ${switchName} = globalThis.${switchName};`, position: 0 },
  ).text;
  return { text, mutants };
}

function getChildren(node: ts.Node): readonly ts.Node[] {
  const children: ts.Node[] = [];
  node.forEachChild((child) => {
    children.push(child);
  });
  return children.sort((a, b) => a.pos - b.pos);
}

function isExcluded(node: ts.Node): boolean {
  return (
    ts.isTypeNode(node) ||
    ts.isImportDeclaration(node) ||
    ts.isInterfaceDeclaration(node) ||
    ts.isTypeAliasDeclaration(node) ||
    ts.isThrowStatement(node) ||
    isTypeFallback(node) ||
    (ts.isPropertyName(node) && isDeclaredPropertyName(node)) ||
    isTemplateFragment(node)
  );
}

/** Returns whether a node is the name in a property declaration. */
function isDeclaredPropertyName(node: ts.Node): boolean {
  const { parent } = node;
  return (
    (ts.isPropertyAssignment(parent) || ts.isMethodDeclaration(parent)) && parent.name === node
  );
}

function isTemplateFragment(node: ts.Node): boolean {
  return ts.isTemplateHead(node) || ts.isTemplateMiddleOrTemplateTail(node);
}

function isBodyOfLoop(node: ts.Node): boolean {
  const { parent } = node;
  return ts.isIterationStatement(parent, false) && parent.statement === node;
}
