import { convertToTsx } from "@astrojs/astro2tsx";

/** A TypeScript file that stands for an Astro page or one of its scripts, with where its text is from. */
export type TypedFile = {
  readonly page: string;
  readonly source: string;
  readonly code: string;
  readonly spans: readonly Span[];
};

/** A stretch of the code and where it stands in the source, both counted in UTF-16 units. */
type Span = {
  readonly at: number;
  readonly length: number;
  readonly from: number;
  readonly fromLength: number;
};

/** What Astro accepts and TSX does not: two attributes of one name, and a page that returns. */
const allowedInPages = new Set(["TS17001", "TS1108"]);
/** A declaration that nothing uses: where it stands in no page, the conversion wrote it. */
const unused = new Set(["TS6133", "TS6192", "TS6196", "TS6198"]);

/**
 * Converts an Astro file: its own TSX first, then each script that it holds. `faults` are sentences of
 * what could not be read.
 */
export function typedPage(
  page: string,
  source: string,
): { readonly files: readonly TypedFile[]; readonly faults: readonly string[] } {
  const { code, mappings, scripts, diagnostics } = convertToTsx(source, { filename: page });
  const spans = mappings.map(([at, length, from, fromLength]) => ({
    at,
    length,
    from,
    fromLength,
  }));
  const modules = scripts.filter(
    ({ type, content }) => /module$/.test(type) && content.trim() !== "",
  );
  return {
    files: [
      { page, source, code, spans },
      ...modules.map(({ content, position: { start } }) => {
        const { length } = content;
        return {
          page,
          source,
          code: content,
          spans: [{ at: 0, length, from: start, fromLength: length }],
        };
      }),
    ],
    faults: diagnostics.map(
      ({ message, position }) => `${placeIn(page, source, position.start)}: error: ${message}`,
    ),
  };
}

/**
 * Moves the compiler's errors from converted files to their places in the pages. An error reads
 * `file(line,column): error TS…: message`, with more of the message indented below.
 */
export function placed(said: string, files: ReadonlyMap<string, TypedFile>): readonly string[] {
  return said
    .split(/\n(?!\s)/)
    .map((complaint) => complaint.trimEnd())
    .filter((complaint) => complaint !== "")
    .flatMap((complaint) => {
      const [whole, name = "", line, column, code = ""] =
        /^(.+?)\((\d+),(\d+)\): \w+ (TS\d+)/.exec(complaint) ?? [];
      const file = files.get(name);
      if (whole === undefined || file === undefined) return [complaint];
      const at = offsetOf(file.code, Number(line), Number(column));
      const span = file.spans.find((each) => each.at <= at && at < each.at + each.length);
      if (allowedInPages.has(code) || (span === undefined && unused.has(code))) return [];
      const from = span === undefined ? 0 : span.from + Math.min(at - span.at, span.fromLength);
      const rest = complaint.slice(complaint.indexOf("): ") + "): ".length);
      return [`${placeIn(file.page, file.source, from)}: ${rest}`];
    });
}

function offsetOf(text: string, line: number, column: number): number {
  const before = text.split("\n").slice(0, line - 1);
  return before.reduce((sum, each) => sum + each.length + 1, 0) + column - 1;
}

/** Returns a place in the compiler's notation. */
function placeIn(page: string, source: string, at: number): string {
  const before = source.slice(0, at).split("\n");
  return `${page}(${before.length},${(before.at(-1)?.length ?? 0) + 1})`;
}
