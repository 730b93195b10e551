import { type Compilation, compile } from "../compile.ts";
import type { Source } from "../tree/source.ts";
import { type Inspection, inspect } from "./inspect.ts";

/** Returns the name at an offset of a source and its type; `undefined` where nothing is known. */
export function inspectSources(
  sources: readonly Source[],
  path: string,
  offset: number,
): Inspection | undefined {
  return inspect(compileCached(sources), path, offset);
}

let last: { readonly sources: readonly Source[]; readonly compilation: Compilation } | undefined;

/** Compiles the sources, and caches the last compilation, since an editor asks many times. */
export function compileCached(sources: readonly Source[]): Compilation {
  if (last === undefined || !sameTexts(last.sources, sources)) {
    last = {
      sources: sources.map((source) => ({ ...source })),
      compilation: compile(sources, { lints: "warn" }),
    };
  }
  return last.compilation;
}

function sameTexts(some: readonly Source[], others: readonly Source[]): boolean {
  return (
    some.length === others.length &&
    some.every((it, at) => it.path === others[at]?.path && it.text === others[at]?.text)
  );
}
