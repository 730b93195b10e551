import { compile } from "../bosatsu/compile.ts";
import { format } from "../bosatsu/format/format.ts";
import { commentAbove, declarationAt } from "../bosatsu/inspect/comment-above.ts";
import { type Completion, completionsAt, importEdit } from "../bosatsu/inspect/complete.ts";
import { type Diagnostic, diagnosticsOf } from "../bosatsu/inspect/diagnostics.ts";
import { inspect } from "../bosatsu/inspect/inspect.ts";
import { compiled } from "../bosatsu/inspect/inspect-sources.ts";
import { definitionAt, usesOf } from "../bosatsu/inspect/uses.ts";
import { librarySources } from "../bosatsu/library/sources.ts";
import { declaredName } from "../bosatsu/library-selection.ts";
import type { Region, Source, SourceLocation } from "../bosatsu/tree/source.ts";

// Diagnostics, hover, completion and renaming, independent of the language server protocol.

export function diagnose(sources: readonly Source[]): readonly Diagnostic[] {
  return diagnosticsOf(compiled(sources));
}

export type Hover = { readonly code: string; readonly text: string; readonly region: Region };

/** Returns the type of the name at an offset, and what the comment above its definition says. */
export function hoverAt(
  sources: readonly Source[],
  path: string,
  offset: number,
): Hover | undefined {
  const compilation = compiled(sources);
  const place = definitionAt(compilation, path, offset);
  const defined = place && compilation.texts.get(place.path);
  const text = place && defined ? commentAbove(defined, place.region) : "";
  const found = inspect(compilation, path, offset);
  if (found !== undefined && found.name !== "") {
    const here = found.here === null ? "" : `\n# here: ${found.here}`;
    return { code: `${found.name}: ${found.type}${here}`, text, region: found.region };
  }
  if (place !== undefined && defined !== undefined) {
    const region = { start: offset, end: offset };
    return { code: declarationAt(defined, place.region), text, region };
  }
  return found && { code: found.type, text: "", region: found.region };
}

/** Returns where the name at an offset is defined: in a source, or in one of the library. */
export function definitionIn(
  sources: readonly Source[],
  path: string,
  offset: number,
): SourceLocation | undefined {
  return definitionAt(compiled(sources), path, offset);
}

/** Returns the library package and the name at a place; `undefined` outside the library. */
export function libraryNameAt({
  path,
  region,
}: SourceLocation): { readonly package: string; readonly name: string } | undefined {
  const source = librarySources.find((it) => it.path === path);
  const owner = source && declaredName(source);
  if (source === undefined || owner === undefined) return undefined;
  return { package: owner, name: source.text.slice(region.start, region.end) };
}

type OfferedName = Completion & {
  /** The edit that imports the name, if the file needs one. */
  readonly importing: ReturnType<typeof importEdit> | undefined;
};

/** Returns the names that may follow what is written before an offset, nearest first. */
export function completionsIn(
  sources: readonly Source[],
  path: string,
  offset: number,
): { readonly replaces: Region; readonly items: readonly OfferedName[] } {
  const text = sources.find((it) => it.path === path)?.text ?? "";
  const { replaces, items } = completionsAt(compiled(sources), { path, text, offset });
  return {
    replaces,
    items: items.map((item) => {
      const { name, from } = item;
      return { ...item, importing: from === null ? undefined : importEdit(text, { name, from }) };
    }),
  };
}

export type Renaming =
  | { readonly ok: true; readonly edits: readonly (SourceLocation & { readonly text: string })[] }
  | { readonly ok: false; readonly why: string };

/**
 * Returns the edits that rename the name at an offset in every source. Compiles the edited texts first,
 * and refuses a name that causes a new problem.
 */
export function rename(
  sources: readonly Source[],
  { path, offset, name }: { readonly path: string; readonly offset: number; readonly name: string },
): Renaming {
  const compilation = compiled(sources);
  const place = definitionAt(compilation, path, offset);
  const uses = place === undefined ? [] : usesOf(compilation, place);
  const defined = uses.find(
    (use) => use.path === place?.path && use.region.start === place.region.start,
  );
  if (place === undefined || defined === undefined) {
    return { ok: false, why: "Only names defined in this project can be renamed." };
  }
  const old = defined.text;
  if (!/^[A-Za-z]\w*$/.test(old) || !/^[A-Za-z]\w*$/.test(name)) {
    return {
      ok: false,
      why: `\`${name}\` is not a valid name: use a letter, then letters, digits and \`_\`.`,
    };
  }
  if (isUpper(old) !== isUpper(name)) {
    const case_ = isUpper(old) ? "an uppercase" : "a lowercase";
    return { ok: false, why: `\`${old}\` needs a name that starts with ${case_} letter.` };
  }
  // An alias from `import … as` keeps its name.
  const edits = uses.filter(({ text }) => text === old).map((use) => ({ ...use, text: name }));
  const fault = newFault(sources, edits);
  return fault === undefined ? { ok: true, edits } : { ok: false, why: fault };
}

function isUpper(name: string): boolean {
  return /^[A-Z]/.test(name);
}

/** Returns the first compiler message that the edits would introduce. */
function newFault(
  sources: readonly Source[],
  edits: readonly (SourceLocation & { readonly text: string })[],
): string | undefined {
  const after = diagnosticsOf(
    compile(
      sources.map((source) => edited(source, edits)),
      { lints: "warn" },
    ),
  );
  const before = diagnose(sources).map(({ code }) => code);
  for (const { code, file, line, message } of after) {
    const known = before.indexOf(code);
    if (known === -1) return `Cannot rename: ${file.split("/").at(-1)}:${line}: ${message}`;
    before.splice(known, 1);
  }
  return undefined;
}

function edited(
  { path, text }: Source,
  edits: readonly (SourceLocation & { readonly text: string })[],
): Source {
  const own = edits.filter((edit) => edit.path === path);
  let result = text;
  for (const { region, text: name } of own.toSorted((a, b) => b.region.start - a.region.start)) {
    result = result.slice(0, region.start) + name + result.slice(region.end);
  }
  return { path, text: result };
}

/** Returns the formatted text, or `undefined` if it does not parse. */
export function formatted(source: Source): string | undefined {
  const result = format(source);
  return result.ok ? result.text : undefined;
}
