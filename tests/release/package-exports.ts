import { readFileSync } from "node:fs";
import path from "node:path";
import ts from "typescript";
import { runNode } from "./installed-packages.ts";

type ExportTarget = string | { readonly [condition: string]: ExportTarget };

type Manifest = {
  readonly name: string;
  readonly bin?: Readonly<Record<string, string>>;
  readonly exports: Readonly<Record<string, ExportTarget>>;
};

/**
 * Lists the public names of an installed package as sorted lines of `SPECIFIER KIND [NAME]`. The kinds are `bin`,
 * `entry`, `runtime` (what `import` returns), and `value` and `type` (what TypeScript sees).
 */
export function exportsOf(directory: string): readonly string[] {
  const manifest: Manifest = JSON.parse(readFileSync(path.join(directory, "package.json"), "utf8"));
  const commands = Object.keys(manifest.bin ?? {}).map((name) => `${manifest.name} bin ${name}`);
  const entries = Object.keys(manifest.exports).flatMap((subpath) => {
    const specifier = path.posix.join(manifest.name, subpath);
    const names = subpath.endsWith(".json") ? [] : listExportNames(specifier, directory);
    return ["entry", ...names].map((name) => `${specifier} ${name}`);
  });
  return [...commands, ...entries].sort();
}

function listExportNames(specifier: string, directory: string): readonly string[] {
  const options = { module: ts.ModuleKind.NodeNext, noLib: true, types: [] };
  const importer = path.join(directory, "importer.mts");
  const file = ts.resolveModuleName(
    specifier,
    importer,
    options,
    ts.sys,
    undefined,
    undefined,
    ts.ModuleKind.ESNext,
  ).resolvedModule?.resolvedFileName;
  const isTyped = file !== undefined && /\.[cm]?ts$/.test(file);
  // Only Astro can load an entry point that is TypeScript source.
  const isSource = isTyped && !/\.d\.[cm]?ts$/.test(file);
  return [
    ...(isTyped ? listDeclaredNames(file, options) : []),
    ...(isSource ? [] : listRuntimeNames(specifier, directory)),
  ];
}

function listDeclaredNames(file: string, options: ts.CompilerOptions): readonly string[] {
  const program = ts.createProgram([file], options);
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${file} is not a module`);
  return checker.getExportsOfModule(module).flatMap((symbol) => {
    const isAlias = symbol.flags & ts.SymbolFlags.Alias;
    const { flags } = isAlias ? checker.getAliasedSymbol(symbol) : symbol;
    return [
      ...(flags & ts.SymbolFlags.Value ? [`value ${symbol.name}`] : []),
      ...(flags & ts.SymbolFlags.Type ? [`type ${symbol.name}`] : []),
    ];
  });
}

function listRuntimeNames(specifier: string, directory: string): readonly string[] {
  const script = `console.log(JSON.stringify(Object.keys(await import("${specifier}"))))`;
  const { status, stdout, stderr } = runNode(["--input-type=module", "--eval", script], directory);
  if (status !== 0) throw new Error(`importing ${specifier} failed: ${stderr}`);
  return (JSON.parse(stdout) as string[]).map((name) => `runtime ${name}`);
}
