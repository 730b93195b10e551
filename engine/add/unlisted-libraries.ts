import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { isFromPost } from "../paths/block-scripts.ts";
import { listParents } from "../paths/globs.ts";
import { inRoot } from "../project.ts";
import type { Accesses } from "../runs/execution/tracing/accesses.ts";

/** An installed Python distribution. `name` and `requires` are normalized. */
type Library = {
  readonly name: string;
  readonly version: string;
  /** Its files and directories directly in `site-packages`, without extensions. */
  readonly modules: ReadonlySet<string>;
  readonly requires: readonly string[];
};

const requirementsFile =
  /requirements.*\.(?:txt|in)$|^pyproject\.toml$|^Pipfile$|^environment\.ya?ml$/;

/** Python imports these at every start, through their `.pth` files. */
const startupModules = ["_distutils_hack", "_virtualenv"];

/** The versions of a system's own packages need not exist on PyPI: Debian 12 has a kiwisolver 0.0.0. */
const systemDirectory = /^\/usr\/lib(?:64)?\//;

const interpreterName = /^(?:python|pypy)[\d.]*$/;

/**
 * Returns the pins of the Python libraries that a traced command imported, and that a deploy would not install.
 * A system package has only its name.
 * What an interpreter loads without a script, through a `.pth` file or `sitecustomize`, belongs to this machine.
 */
export async function findUnlistedLibraries(
  run: Run,
  accesses: Accesses | undefined,
  trace: (command: Run["command"]) => Promise<Accesses | undefined>,
): Promise<readonly string[]> {
  if (accesses === undefined || listMissingPins(run, accesses).length === 0) return [];
  const [machine, project] = [new Map(accesses.machine), new Map(accesses.project)];
  for (const interpreter of listInterpreters(run, accesses)) {
    const bare = await trace([interpreter, "-c", "pass"]);
    for (const file of bare?.machine.keys() ?? []) machine.delete(file);
    for (const file of bare?.project.keys() ?? []) project.delete(file);
  }
  return listMissingPins(run, { ...accesses, machine, project });
}

/** Returns the warning about the result of `findUnlistedLibraries`. */
export function formatUnlistedLibraries(run: Run, pins: readonly string[] = []): readonly string[] {
  if (pins.length === 0) return [];
  const problem =
    "warning: the command imports libraries that no requirements file lists, so a deploy will lack them.";
  if (pins.every((pin) => pin.includes("==")))
    return [`${problem} Add to requirements.txt: ${pins.join(" ")}`];
  return [
    `${problem} System packages cannot be pinned, so create a virtualenv, and ${isFromPost(run) ? "activate it" : "add the run again with .venv/bin/python"}:`,
    `  python3 -m venv .venv && .venv/bin/pip install ${pins.map(quoteArgument).join(" ")} && .venv/bin/pip freeze >> requirements.txt`,
  ];
}

/** Returns the interpreters that the command started, as paths that work in the run's directory. */
function listInterpreters({ directory }: Run, { machine, project }: Accesses): readonly string[] {
  return [...machine, ...project]
    .filter(([file, { uses }]) => uses.has("execute") && interpreterName.test(path.basename(file)))
    .map(([file]) => (path.isAbsolute(file) ? file : `./${path.relative(directory, file)}`));
}

function listMissingPins(run: Run, accesses: Accesses): readonly string[] {
  const imports = findImports(accesses);
  if (imports.size === 0) return [];
  const installed = [...imports].flatMap(([directory, modules]) =>
    readLibraries(directory).map((library) => ({
      ...library,
      pin: systemDirectory.test(directory) ? library.name : `${library.name}==${library.version}`,
      isImported: [...modules].some((name) => library.modules.has(name)),
    })),
  );
  const provided = new Set(readListedNames(run));
  for (const name of provided) {
    for (const library of installed.filter((each) => each.name === name))
      for (const required of library.requires) provided.add(required);
  }
  const missing = installed.filter(({ name, isImported }) => isImported && !provided.has(name));
  const direct = missing.filter(({ name }) => !missing.some((it) => it.requires.includes(name)));
  return (direct.length > 0 ? direct : missing).map(({ pin }) => pin).sort();
}

/** Returns the top-level modules that were read, by their `site-packages` directory. */
export function findImports({
  machine,
  project,
}: Accesses): ReadonlyMap<string, ReadonlySet<string>> {
  const imports = new Map<string, Set<string>>();
  for (const [file, { uses }] of [...machine, ...project]) {
    const [, directory, name = ""] =
      /^(.*\/(?:site|dist)-packages)\/(?:__pycache__\/)?(\w+)(?:[./].*)?\.(?:pyc?|so)$/.exec(
        file,
      ) ?? [];
    if (directory === undefined || !uses.has("read") || startupModules.includes(name)) continue;
    const absolute = path.resolve(inRoot(), directory);
    imports.set(absolute, (imports.get(absolute) ?? new Set()).add(name));
  }
  return imports;
}

function readLibraries(directory: string): readonly Library[] {
  const entries = listDirectory(directory).filter((name) => /\.(?:dist|egg)-info$/.test(name));
  return entries.map((entry) => {
    const read = (...names: string[]) =>
      names.map((name) => readText(path.join(directory, entry, name))).join("\n");
    const metadata = read("METADATA", "PKG-INFO");
    const name = /^Name: (\S+)/m.exec(metadata)?.[1] ?? entry.replace(/[-.].*/, "");
    const modules = read("RECORD", "top_level.txt").match(/^\w+(?=[./\r]|$)/gm) ?? [name];
    // pip installs the libraries of an extra only on request.
    const requires = metadata.match(/(?<=^Requires-Dist: )[\w.-]+(?!.*\bextra\b)/gm) ?? [];
    return {
      name: normalizeName(name),
      version: /^Version: (\S+)/m.exec(metadata)?.[1] ?? "*",
      modules: new Set(modules),
      requires: requires.map(normalizeName),
    };
  });
}

/** Returns every word of the requirements files in the run's directory and above it. */
function readListedNames({ directory }: Run): readonly string[] {
  const places = [".", "requirements", ...listParents(directory), directory];
  return places.flatMap((place) =>
    listDirectory(inRoot(place))
      .filter((name) => place === "requirements" || requirementsFile.test(name))
      .map((name) => readText(inRoot(place, name)).replaceAll(/\0|(?<!\S)#.*/g, ""))
      .flatMap((text) => (text.match(/[\w.-]+/g) ?? []).map(normalizeName)),
  );
}

/** Follows PEP 503, under which `Typing_Extensions` and `typing-extensions` are one name. */
function normalizeName(name: string): string {
  return name.toLowerCase().replaceAll(/[-_.]+/g, "-");
}

function listDirectory(directory: string): readonly string[] {
  try {
    return readdirSync(directory);
  } catch {
    return [];
  }
}

function readText(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}
