import type { ParsedCell } from "./parse-cell.ts";
import { blank, type Post } from "./parse-post.ts";

/** The habits from Jupyter and Quarto that MDX refuses or garbles. */
const mistakes = [
  [/(?<!\\)<(?:br|hr|img)\b[^>]*(?<!\/)>(?!<\/)/, "MDX needs this tag closed, as in <br />"],
  [/(?<!\\)<!--/, "MDX has no HTML comments. Write {/* text */}"],
  [/^:{3,}(?: *\{| +\w)/m, 'MDX has no ":::" blocks. Delete both lines, and quote a note with ">"'],
  [
    /(?<!\S)\$ [^$\n]*\\[a-z][^$\n]* \$(?![\d$])/,
    "write a formula without spaces inside its dollar signs, as in $x$",
  ],
] as const;

/** Matches an escape or `$$x$$`. */
const formula = /\\.|\$\$(?:(?!\n\s*\n).)*?\$\$/gs;

/** Returns the first mistake outside the code, the comments and the attributes of a notebook. */
export function findProseMistake(
  { body, nodes, findLine }: Post,
  cells: readonly ParsedCell[],
): { readonly line: number; readonly problem: string } | undefined {
  const prose = nodes
    .reduce(blank, body)
    .replaceAll(/\{\s*\/\*.*?\*\/|="[^"\n]*"/gs, (part) => " ".repeat(part.length));
  const formulas = [...prose.matchAll(formula)];
  const enclosed = cells.find(({ start }) =>
    formulas.some(({ 0: { length }, index }) => index < start && start < index + length),
  );
  const [first] = [
    ...mistakes.map(([pattern, problem]) => ({ at: prose.search(pattern), problem })),
    {
      at: enclosed?.start ?? -1,
      problem: "a formula cannot contain an inline value. End the formula before it",
    },
  ]
    .filter(({ at }) => at >= 0)
    .sort((one, other) => one.at - other.at);
  return first && { line: findLine(first.at), problem: first.problem };
}
