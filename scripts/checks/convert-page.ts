import { convertToTsx } from "@astrojs/astro2tsx";

/** A TypeScript file converted from an Astro page or one of its scripts, with mappings back to the source. */
export type ConvertedFile = {
  readonly page: string;
  readonly source: string;
  readonly code: string;
  readonly spans: readonly Span[];
};

/** A range of the generated code and its position in the source, both in UTF-16 code units. */
type Span = {
  readonly codeStart: number;
  readonly length: number;
  readonly sourceStart: number;
  readonly sourceLength: number;
};

/** Errors for code that Astro accepts and TSX does not: duplicate attributes and a top-level return. */
const codesAllowedInPages = new Set(["TS17001", "TS1108"]);
/**
 * The error codes for unused declarations. If such an error maps to no position in the page, the converter generated
 * the declaration.
 */
const unusedDeclarationCodes = new Set(["TS6133", "TS6192", "TS6196", "TS6198"]);

/**
 * Converts an Astro file to TypeScript. `files` holds the page's TSX, followed by one file for each of its scripts.
 * `errors` holds the messages for syntax errors.
 */
export function convertPage(
  page: string,
  source: string,
): { readonly files: readonly ConvertedFile[]; readonly errors: readonly string[] } {
  const { code, mappings, scripts, diagnostics } = convertToTsx(source, { filename: page });
  const spans = mappings.map(([codeStart, length, sourceStart, sourceLength]) => ({
    codeStart,
    length,
    sourceStart,
    sourceLength,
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
          spans: [{ codeStart: 0, length, sourceStart: start, sourceLength: length }],
        };
      }),
    ],
    errors: diagnostics.map(
      ({ message, position }) =>
        `${formatPosition(page, source, position.start)}: error: ${message}`,
    ),
  };
}

/**
 * Maps the compiler's errors from converted files to their positions in the pages. An error has the form
 * `file(line,column): error TS…: message`, and may continue on indented lines.
 */
export function mapDiagnosticsToPages(
  compilerOutput: string,
  files: ReadonlyMap<string, ConvertedFile>,
): readonly string[] {
  return compilerOutput
    .split(/\n(?!\s)/)
    .map((diagnostic) => diagnostic.trimEnd())
    .filter((diagnostic) => diagnostic !== "")
    .flatMap((diagnostic) => {
      const [match, name = "", line, column, code = ""] =
        /^(.+?)\((\d+),(\d+)\): \w+ (TS\d+)/.exec(diagnostic) ?? [];
      const file = files.get(name);
      if (match === undefined || file === undefined) return [diagnostic];
      const offset = toOffset(file.code, Number(line), Number(column));
      const span = file.spans.find(
        (each) => each.codeStart <= offset && offset < each.codeStart + each.length,
      );
      if (codesAllowedInPages.has(code) || (span === undefined && unusedDeclarationCodes.has(code)))
        return [];
      const sourceStart =
        span === undefined
          ? 0
          : span.sourceStart + Math.min(offset - span.codeStart, span.sourceLength);
      const rest = diagnostic.slice(diagnostic.indexOf("): ") + "): ".length);
      return [`${formatPosition(file.page, file.source, sourceStart)}: ${rest}`];
    });
}

function toOffset(text: string, line: number, column: number): number {
  const before = text.split("\n").slice(0, line - 1);
  return before.reduce((sum, each) => sum + each.length + 1, 0) + column - 1;
}

/** Formats a position in the compiler's notation. */
function formatPosition(page: string, source: string, offset: number): string {
  const before = source.slice(0, offset).split("\n");
  return `${page}(${before.length},${(before.at(-1)?.length ?? 0) + 1})`;
}
