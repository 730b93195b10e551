import { existsSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { inRoot, root } from "../project.ts";
import { isVirtualenv } from "../runs/inputs/dependencies.ts";
import type { SiteProject } from "./site-project.ts";

/** The Python that the workflows provide. Paths are relative to the site's directory. */
export type PythonSetup = {
  readonly version: string;
  readonly virtualenvs: readonly string[];
  /** The files to install from. A missing one may be added later. */
  readonly requirements: readonly string[];
};

/** The setup of a project that does not use Python yet. Its empty version leaves the choice to each run of a workflow. */
export const laterPythonSetup: PythonSetup = {
  version: "",
  virtualenvs: [".venv"],
  requirements: ["requirements.txt"],
};

/** Returns undefined if the project does not use Python. */
export function findPythonSetup({
  runs,
  entries,
  directory,
}: SiteProject): PythonSetup | undefined {
  const executed = runs.filter(({ recorded }) => !recorded);
  const used = executed.flatMap(({ dependencies = [] }) => dependencies.map((it) => inRoot(it)));
  const present = entries.map((name) => path.join(directory, name));
  const virtualenvs = [...new Set(used.some(isVirtualenv) ? used : present)].filter(isVirtualenv);
  const tool = executed
    .flatMap(({ tools = [] }) => tools)
    .find(({ name }) => /^python3?$/.test(name));
  const places = new Set([root, directory, ...virtualenvs.map((each) => path.dirname(each))]);
  const listed = [...places].map((each) => path.join(each, "requirements.txt")).filter(isFile);
  if (tool === undefined && virtualenvs.length + listed.length === 0) return undefined;
  const [version = "3"] = /^[\d.]+$/.exec(tool?.version ?? readVersion(virtualenvs[0])) ?? [];
  const relative = (file: string) => path.relative(directory, file);
  return {
    version,
    virtualenvs: virtualenvs.map(relative),
    requirements: listed.length === 0 ? ["requirements.txt"] : listed.map(relative),
  };
}

/** Returns the shell commands that create the virtualenvs and install the libraries. */
export function listPythonCommands({ virtualenvs, requirements }: PythonSetup): readonly string[] {
  const install = (python: string, files: readonly string[]) =>
    files
      .map(quoteArgument)
      .map((file) => `if [ -f ${file} ]; then ${python} -m pip install -r ${file}; fi`);
  if (virtualenvs.length === 0) return install("python3", requirements);
  return virtualenvs.flatMap((name) => {
    // The files of another virtualenv may ask for other versions.
    const beside = requirements.filter((file) => path.dirname(file) === path.dirname(name));
    const own = beside.length > 0 ? beside : requirements;
    return [
      `python3 -m venv ${quoteArgument(name)}`,
      ...install(quoteArgument(`${name}/bin/python`), own),
      `realpath ${quoteArgument(`${name}/bin`)} >> "$GITHUB_PATH"`,
    ];
  });
}

function isFile(file: string): boolean {
  return existsSync(file) && statSync(file).isFile();
}

/** `venv` writes `version`, and uv and virtualenv write `version_info`. */
function readVersion(virtualenv: string | undefined): string {
  if (virtualenv === undefined) return "";
  const settings = readFileSync(path.join(virtualenv, "pyvenv.cfg"), "utf8");
  return /^version(?:_info)? *= *(\d+\.\d+)/m.exec(settings)?.[1] ?? "";
}
