import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { expect, test } from "vitest";

/**
 * Checks that the code in this directory never uses a JavaScript number for money. The check walks the syntax tree and
 * uses the compiler's types, so it also finds numbers that are held in variables.
 */

const directory = dirname(fileURLToPath(import.meta.url));
const options: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2024,
  module: ts.ModuleKind.NodeNext,
  moduleResolution: ts.ModuleResolutionKind.NodeNext,
  strict: true,
  noUncheckedIndexedAccess: true,
  allowImportingTsExtensions: true,
  noEmit: true,
  lib: ["lib.es2024.d.ts"],
  types: [],
};

const arithmeticOperators = new Set([
  ts.SyntaxKind.PlusToken,
  ts.SyntaxKind.MinusToken,
  ts.SyntaxKind.AsteriskToken,
  ts.SyntaxKind.SlashToken,
  ts.SyntaxKind.PercentToken,
  ts.SyntaxKind.AsteriskAsteriskToken,
  ts.SyntaxKind.PlusEqualsToken,
  ts.SyntaxKind.MinusEqualsToken,
  ts.SyntaxKind.AsteriskEqualsToken,
  ts.SyntaxKind.SlashEqualsToken,
  ts.SyntaxKind.PercentEqualsToken,
  ts.SyntaxKind.AsteriskAsteriskEqualsToken,
]);
const unaryOperators = new Set([
  ts.SyntaxKind.PlusToken,
  ts.SyntaxKind.MinusToken,
  ts.SyntaxKind.PlusPlusToken,
  ts.SyntaxKind.MinusMinusToken,
]);
const bannedNames = new Set(["Number", "parseFloat", "parseInt", "Math", "Intl"]);

/** Returns how a node creates or computes with a number, or undefined if it does not. */
function describeNumberUse(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  const isNumber = (operand: ts.Node) =>
    (checker.getTypeAtLocation(operand).flags & ts.TypeFlags.NumberLike) !== 0;
  if (ts.isBinaryExpression(node) && arithmeticOperators.has(node.operatorToken.kind)) {
    if (isNumber(node.left) || isNumber(node.right)) return "arithmetic on number";
  }
  if (ts.isPrefixUnaryExpression(node) || ts.isPostfixUnaryExpression(node)) {
    // A literal such as the -1 that a comparator returns is a constant, not arithmetic.
    const isConstant = ts.isNumericLiteral(node.operand);
    if (!isConstant && unaryOperators.has(node.operator) && isNumber(node.operand)) {
      return "arithmetic on number";
    }
  }
  if (ts.isIdentifier(node) && bannedNames.has(node.text)) return node.text;
  if (ts.isNumericLiteral(node) && !/^\d+$/.test(node.getText())) return "a fractional literal";
  return undefined;
}

function findNumberUses(program: ts.Program, file: ts.SourceFile): readonly string[] {
  const checker = program.getTypeChecker();
  const uses: string[] = /float/i.test(file.text) ? ["the word float"] : [];
  const visit = (node: ts.Node): void => {
    const reason = describeNumberUse(node, checker);
    if (reason !== undefined) uses.push(`${reason}: ${node.getText()}`);
    ts.forEachChild(node, visit);
  };
  visit(file);
  return uses;
}

/** Checks a text as if it were a file in this directory. */
function findNumberUsesInText(text: string): readonly string[] {
  const path = join(directory, "sample.ts");
  const host = ts.createCompilerHost(options);
  const source = ts.createSourceFile(path, text, ts.ScriptTarget.ES2024, true);
  const originalGetSourceFile = host.getSourceFile.bind(host);
  host.getSourceFile = (name, ...rest) =>
    name === path ? source : originalGetSourceFile(name, ...rest);
  const program = ts.createProgram([path], options, host);
  return findNumberUses(program, source);
}

test("no file in money/ does arithmetic on JavaScript numbers", () => {
  const paths = readdirSync(directory)
    .filter((name) => name.endsWith(".ts") && !name.endsWith(".test.ts"))
    .map((name) => join(directory, name));
  expect(paths.length).toBeGreaterThan(4);
  const program = ts.createProgram(paths, options);
  for (const path of paths) {
    const file = program.getSourceFile(path);
    expect(file, path).toBeDefined();
    if (file !== undefined) expect(findNumberUses(program, file), path).toEqual([]);
    expect(readFileSync(path, "utf8")).toBe(file?.text);
  }
});

test("the bigint-only check detects every kind of JavaScript number use in a sample file", () => {
  expect(
    findNumberUsesInText(`
      export function f(minor: bigint, cents: number, items: readonly string[]): unknown {
        let half = cents * 2;
        half += 1;
        half++;
        const rate = 1.5;
        return [half, rate, -cents, Number(minor), parseFloat("1"), Math.abs(cents), items.length - 1];
      }
      // float
      export const fine = (minor: bigint): readonly unknown[] => [minor * 2n, -minor, -1, \`\${minor}\`];
    `),
  ).toEqual([
    "the word float",
    "arithmetic on number: cents * 2",
    "arithmetic on number: half += 1",
    "arithmetic on number: half++",
    "a fractional literal: 1.5",
    "arithmetic on number: -cents",
    "Number: Number",
    "parseFloat: parseFloat",
    "Math: Math",
    "arithmetic on number: items.length - 1",
  ]);
});
