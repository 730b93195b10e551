import type { CommandContext } from "@receipts/command-line/context.ts";
import { encodeReference } from "@receipts/formats/solver/reference.ts";
import { compile } from "../bosatsu/compile.ts";
import { getLibraryPackageNames, getLibrarySource } from "../bosatsu/library-selection.ts";
import {
  buildReference,
  formatReference,
  type PackageReference,
} from "../bosatsu/reference/reference.ts";
import { renderProblem } from "../bosatsu/report/render.ts";
import { formatSuggestions } from "../bosatsu/report/suggest.ts";
import { findSimilarNames } from "../bosatsu/resolve/similar-names.ts";
import { loadLibraryPackage } from "../bosatsu/shipped-library.ts";
import { isLint } from "../bosatsu/tree/problem.ts";
import { readSources } from "./sources.ts";
import { reportErrors, type TaskResult } from "./task-result.ts";

type DocOptions = {
  /** Library package names and source paths. */
  readonly what: readonly string[];
  readonly result: string | undefined;
  readonly format: "text" | "json";
};

/**
 * Generates reference documentation from the packages' comments, with library packages first, and returns the exit
 * status.
 */
export function documentPackages(
  { what: targets, result, format }: DocOptions,
  context: CommandContext,
): 0 | 2 {
  const isPackageName = (it: string) =>
    /^[A-Z]\w*(\/\w+)*$/.test(it) && context.files.kind(it) === undefined;
  const names = [...new Set(targets.filter(isPackageName))];
  const paths = targets.filter((it) => !isPackageName(it));
  const results = [
    ...names.map(documentLibraryPackage),
    ...(paths.length > 0 ? [documentSources(paths, context)] : []),
  ];
  const messages = results.flatMap((it) => (it.ok ? [] : it.error));
  if (messages.length > 0) return reportErrors(context, messages);
  const packages = results.flatMap((it) => (it.ok ? it.value : []));
  const text = format === "json" ? formatJson(packages) : packages.map(formatReference).join("\n");
  if (result === undefined) context.out(text);
  else context.write([{ path: result, text }]);
  return 0;
}

function formatJson(packages: readonly PackageReference[]): string {
  return encodeReference({
    schema: "yichus.reference/1",
    packages: packages.map(({ types, values, ...rest }) => ({
      ...rest,
      types: [...types],
      values: values.map((it) => ({ ...it, parameters: [...it.parameters] })),
    })),
  });
}

type ReferenceResult = TaskResult<readonly PackageReference[]>;

function documentLibraryPackage(name: string): ReferenceResult {
  if (getLibraryPackageNames().includes(name)) {
    return {
      ok: true,
      value: [buildReference(loadLibraryPackage(name), getLibrarySource(name).text)],
    };
  }
  const suggestion = formatSuggestions(findSimilarNames(name, getLibraryPackageNames())) ?? "";
  return { ok: false, error: [`The library has no package ${name}. ${suggestion}`.trimEnd()] };
}

function documentSources(paths: readonly string[], { files }: CommandContext): ReferenceResult {
  const loaded = readSources(files, paths);
  if (!loaded.ok) return loaded;
  const { problems, packages, texts } = compile(loaded.value, { lints: "warn" });
  const errors = problems.filter((problem) => !isLint(problem));
  if (errors.length > 0) {
    return { ok: false, error: errors.map((it) => renderProblem(it, texts.get(it.path) ?? "")) };
  }
  const sourcePaths = new Set(loaded.value.map(({ path }) => path));
  return {
    ok: true,
    value: packages
      .filter(({ resolved }) => sourcePaths.has(resolved.path))
      .map((checked) => buildReference(checked, texts.get(checked.resolved.path) ?? "")),
  };
}
