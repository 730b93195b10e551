import type { World } from "@receipts/command-line/world.ts";
import { encodeReference } from "@receipts/formats/solver/reference.ts";
import { compile } from "../bosatsu/compile.ts";
import { libraryNames, librarySource } from "../bosatsu/library-selection.ts";
import { type Reference, referenceOf, referenceText } from "../bosatsu/reference/reference.ts";
import { render } from "../bosatsu/report/render.ts";
import { didYouMean } from "../bosatsu/report/suggest.ts";
import { nearNames } from "../bosatsu/resolve/near-names.ts";
import { shippedPackage } from "../bosatsu/shipped-library.ts";
import { isLint } from "../bosatsu/tree/problem.ts";
import { type Refusal, reportFaults } from "./refusal.ts";
import { readSources } from "./sources.ts";

type Options = {
  /** Names of packages of the library, and sources. */
  readonly what: readonly string[];
  readonly result: string | undefined;
  readonly format: "text" | "json";
};

/** Writes a reference from the comments of packages, library first, and returns the exit status. */
export function documentPackages({ what, result, format }: Options, world: World): 0 | 2 {
  const isName = (it: string) =>
    /^[A-Z]\w*(\/\w+)*$/.test(it) && world.files.kind(it) === undefined;
  const names = [...new Set(what.filter(isName))];
  const paths = what.filter((it) => !isName(it));
  const described = [
    ...names.map(ofLibrary),
    ...(paths.length > 0 ? [ofSources(paths, world)] : []),
  ];
  const faults = described.flatMap((it) => (it.ok ? [] : it.faults));
  if (faults.length > 0) return reportFaults(world, faults);
  const packages = described.flatMap((it) => (it.ok ? it.packages : []));
  const text = format === "json" ? asJson(packages) : packages.map(referenceText).join("\n");
  if (result === undefined) world.out(text);
  else world.write([{ path: result, text }]);
  return 0;
}

function asJson(packages: readonly Reference[]): string {
  return encodeReference({
    schema: "yichus.reference/1",
    packages: packages.map(({ types, values, ...rest }) => ({
      ...rest,
      types: [...types],
      values: values.map((it) => ({ ...it, parameters: [...it.parameters] })),
    })),
  });
}

type Described = { readonly ok: true; readonly packages: readonly Reference[] } | Refusal;

function ofLibrary(name: string): Described {
  if (libraryNames().includes(name)) {
    return { ok: true, packages: [referenceOf(shippedPackage(name), librarySource(name).text)] };
  }
  const meant = didYouMean(nearNames(name, libraryNames())) ?? "";
  return { ok: false, faults: [`The library has no package ${name}. ${meant}`.trimEnd()] };
}

function ofSources(paths: readonly string[], { files }: World): Described {
  const reading = readSources(files, paths);
  if (!reading.ok) return reading;
  const { problems, packages, texts } = compile(reading.sources, { lints: "warn" });
  const errors = problems.filter((problem) => !isLint(problem));
  if (errors.length > 0) {
    return { ok: false, faults: errors.map((it) => render(it, texts.get(it.path) ?? "")) };
  }
  const given = new Set(reading.sources.map(({ path }) => path));
  return {
    ok: true,
    packages: packages
      .filter(({ resolved }) => given.has(resolved.path))
      .map((checked) => referenceOf(checked, texts.get(checked.resolved.path) ?? "")),
  };
}
