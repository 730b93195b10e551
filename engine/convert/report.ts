import { formatCount } from "@receipts/formats/text/plural.ts";
import { findBlocks } from "../blocks/find-blocks.ts";
import type { Conversion } from "./convert-post.ts";
import { findMdxError } from "./mdx-parser.ts";
import type { Note } from "./notes.ts";

/** Returns the lines of the report on a post that was written to `target`. The author's tasks come last. */
export async function formatReport(
  target: string,
  { mdx, notes, pictures, hasCells }: Conversion,
): Promise<readonly string[]> {
  const list = (kind: Note["kind"]) =>
    notes.filter((note) => note.kind === kind).map(({ place, message }) => `${place}: ${message}`);
  const refusals = findBlocks(target, mdx).flatMap(({ line, problem }) =>
    problem ? `${target}:${line}: ${problem}` : [],
  );
  const error = await findMdxError(mdx);
  if (error)
    refusals.push(
      `${target}:${error.line}: this is invalid MDX (${error.reason}), which stops the build. Correct it`,
    );
  const lastStep = hasCells
    ? "Read the cells, because the development server executes them. Then run: npx --no -- receipts accept"
    : "Read the post before you publish it. It has no cells to accept.";
  const copies = pictures.size > 0 ? `, with ${formatCount(pictures.size, "picture")}` : "";
  return [
    `Wrote ${target}${copies}.`,
    ...formatSection("Dropped:", list("dropped")),
    ...formatSection("To do:", [
      ...[...list("task"), ...refusals].map((line) => `${line}.`),
      lastStep,
    ]),
  ];
}

function formatSection(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ["", title, ...[...new Set(lines)].map((line) => `  ${line}`)];
}
