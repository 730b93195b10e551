import { type Compilation, compile } from "../compile.ts";
import type { Source } from "../tree/source.ts";
import { type Inspection, inspect } from "./inspect.ts";

/** Returns the name at an offset of a source, with its type, or `undefined` if there is no information. */
export function inspectSources(
  sources: readonly Source[],
  path: string,
  offset: number,
): Inspection | undefined {
  return inspect(compileCached(sources), path, offset);
}

let lastCompilation:
  | { readonly sources: readonly Source[]; readonly compilation: Compilation }
  | undefined;

/** Compiles the sources and caches the last compilation, because an editor sends many requests for the same text. */
export function compileCached(sources: readonly Source[]): Compilation {
  if (lastCompilation === undefined || !areSameSources(lastCompilation.sources, sources)) {
    lastCompilation = {
      sources: sources.map((source) => ({ ...source })),
      compilation: compile(sources, { lints: "warn" }),
    };
  }
  return lastCompilation.compilation;
}

function areSameSources(left: readonly Source[], right: readonly Source[]): boolean {
  return (
    left.length === right.length &&
    left.every((it, index) => it.path === right[index]?.path && it.text === right[index]?.text)
  );
}
