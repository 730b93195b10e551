import type { Result } from "@receipts/formats/result.ts";
import { compile } from "../bosatsu/compile.ts";
import { format } from "../bosatsu/format/format.ts";
import { getCommentAbove, getDeclarationLine } from "../bosatsu/inspect/comment-above.ts";
import { type Completion, createImportEdit, findCompletions } from "../bosatsu/inspect/complete.ts";
import { type Diagnostic, getDiagnostics } from "../bosatsu/inspect/diagnostics.ts";
import { inspect } from "../bosatsu/inspect/inspect.ts";
import { compileCached } from "../bosatsu/inspect/inspect-sources.ts";
import { findDefinitionAt, findUses } from "../bosatsu/inspect/uses.ts";
import { librarySources } from "../bosatsu/library/sources.ts";
import { scanPackageName } from "../bosatsu/library-selection.ts";
import type { Region, Source, SourceLocation } from "../bosatsu/tree/source.ts";

// Diagnostics, hover, completion and renaming, independent of the language server protocol.

export function diagnose(sources: readonly Source[]): readonly Diagnostic[] {
  return getDiagnostics(compileCached(sources));
}

export type HoverInfo = { readonly code: string; readonly text: string; readonly region: Region };

/** Returns the type of the name at an offset, and the comment above its definition. */
export function getHover(
  sources: readonly Source[],
  path: string,
  offset: number,
): HoverInfo | undefined {
  const compilation = compileCached(sources);
  const definition = findDefinitionAt(compilation, path, offset);
  const definitionText = definition && compilation.texts.get(definition.path);
  const text =
    definition && definitionText ? getCommentAbove(definitionText, definition.region) : "";
  const inspection = inspect(compilation, path, offset);
  if (inspection !== undefined && inspection.name !== "") {
    // `inspection.here` is the type as instantiated at this use.
    const instantiatedType = inspection.here === null ? "" : `\n# here: ${inspection.here}`;
    return {
      code: `${inspection.name}: ${inspection.type}${instantiatedType}`,
      text,
      region: inspection.region,
    };
  }
  if (definition !== undefined && definitionText !== undefined) {
    const region = { start: offset, end: offset };
    return { code: getDeclarationLine(definitionText, definition.region), text, region };
  }
  return inspection && { code: inspection.type, text: "", region: inspection.region };
}

/** Returns where the name at an offset is defined, in a source or in the library. */
export function findDefinition(
  sources: readonly Source[],
  path: string,
  offset: number,
): SourceLocation | undefined {
  return findDefinitionAt(compileCached(sources), path, offset);
}

/** Returns the library package and name at a location, or `undefined` outside the library. */
export function findLibraryName({
  path,
  region,
}: SourceLocation): { readonly package: string; readonly name: string } | undefined {
  const source = librarySources.find((it) => it.path === path);
  const packageName = source && scanPackageName(source);
  if (source === undefined || packageName === undefined) return undefined;
  return { package: packageName, name: source.text.slice(region.start, region.end) };
}

type CompletionWithImport = Completion & {
  /** The edit that imports the name, if the file needs one. */
  readonly importEdit: ReturnType<typeof createImportEdit> | undefined;
};

/** Returns the completions for the text before an offset, with the nearest names first. */
export function getCompletions(
  sources: readonly Source[],
  path: string,
  offset: number,
): { readonly replaces: Region; readonly items: readonly CompletionWithImport[] } {
  const text = sources.find((it) => it.path === path)?.text ?? "";
  const { replacedRegion, items } = findCompletions(compileCached(sources), { path, text, offset });
  return {
    replaces: replacedRegion,
    items: items.map((item) => {
      const { name, from } = item;
      return {
        ...item,
        importEdit: from === null ? undefined : createImportEdit(text, { name, from }),
      };
    }),
  };
}

export type RenameResult = Result<readonly (SourceLocation & { readonly text: string })[], string>;

/**
 * Returns the edits that rename the name at an offset in every source. Compiles the edited texts first, and rejects a
 * name that causes a new problem.
 */
export function renameSymbol(
  sources: readonly Source[],
  { path, offset, name }: { readonly path: string; readonly offset: number; readonly name: string },
): RenameResult {
  const compilation = compileCached(sources);
  const definition = findDefinitionAt(compilation, path, offset);
  const uses = definition === undefined ? [] : findUses(compilation, definition);
  const declaration = uses.find(
    (use) => use.path === definition?.path && use.region.start === definition.region.start,
  );
  if (definition === undefined || declaration === undefined) {
    return { ok: false, error: "Only names defined in this project can be renamed." };
  }
  const oldName = declaration.text;
  if (!/^[A-Za-z]\w*$/.test(oldName) || !/^[A-Za-z]\w*$/.test(name)) {
    return {
      ok: false,
      error: `\`${name}\` is not a valid name: use a letter, then letters, digits and \`_\`.`,
    };
  }
  if (startsWithUppercase(oldName) !== startsWithUppercase(name)) {
    const requiredCase = startsWithUppercase(oldName) ? "an uppercase" : "a lowercase";
    return {
      ok: false,
      error: `\`${oldName}\` needs a name that starts with ${requiredCase} letter.`,
    };
  }
  // An alias from `import … as` keeps its name.
  const edits = uses.filter(({ text }) => text === oldName).map((use) => ({ ...use, text: name }));
  const error = findNewError(sources, edits);
  return error === undefined ? { ok: true, value: edits } : { ok: false, error: error };
}

function startsWithUppercase(name: string): boolean {
  return /^[A-Z]/.test(name);
}

/** Returns the first compiler message that the edits would introduce. */
function findNewError(
  sources: readonly Source[],
  edits: readonly (SourceLocation & { readonly text: string })[],
): string | undefined {
  const diagnosticsAfter = getDiagnostics(
    compile(
      sources.map((source) => applyEdits(source, edits)),
      { lints: "warn" },
    ),
  );
  const codesBefore = diagnose(sources).map(({ code }) => code);
  for (const { code, file, line, message } of diagnosticsAfter) {
    const matchIndex = codesBefore.indexOf(code);
    if (matchIndex === -1) return `Cannot rename: ${file.split("/").at(-1)}:${line}: ${message}`;
    codesBefore.splice(matchIndex, 1);
  }
  return undefined;
}

function applyEdits(
  { path, text }: Source,
  edits: readonly (SourceLocation & { readonly text: string })[],
): Source {
  const fileEdits = edits.filter((edit) => edit.path === path);
  let result = text;
  for (const { region, text: name } of fileEdits.toSorted(
    (a, b) => b.region.start - a.region.start,
  )) {
    result = result.slice(0, region.start) + name + result.slice(region.end);
  }
  return { path, text: result };
}

/** Returns the formatted text, or `undefined` if it does not parse. */
export function formatSource(source: Source): string | undefined {
  const result = format(source);
  return result.ok ? result.value : undefined;
}
