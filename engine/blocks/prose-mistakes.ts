import type { ParsedCell } from "./parse-cell.ts";
import type { Post } from "./parse-post.ts";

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

/** Returns the body of a post with spaces in place of its code, comments and attributes. */
export function getProse({ body, nodes }: Post): string {
  const parts = nodes.flatMap(({ start, end }, at) => [
    body.slice(nodes[at - 1]?.end, start),
    body.slice(start, end).replaceAll(/./g, " "),
  ]);
  return [...parts, body.slice(nodes.at(-1)?.end)]
    .join("")
    .replaceAll(/\{\s*\/\*.*?\*\/|="[^"\n]*"/gs, (part) => " ".repeat(part.length));
}

/** Returns the first mistake in the prose of a notebook. */
export function findProseMistake(
  post: Post,
  cells: readonly ParsedCell[],
): { readonly line: number; readonly problem: string } | undefined {
  const prose = getProse(post);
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
  return first && { line: post.findLine(first.at), problem: first.problem };
}
