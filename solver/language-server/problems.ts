import { type Connection, DiagnosticSeverity, DiagnosticTag } from "vscode-languageserver/node";
import type { Diagnostic } from "../bosatsu/inspect/diagnostics.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { diagnose } from "./answers.ts";
import { rangeOf, uriOf } from "./places.ts";
import { openPrograms, textOf } from "./project.ts";
import type { Workspace } from "./workspace.ts";

/** How long typing must pause before the sources are checked. */
const quietMilliseconds = 30;

/**
 * Returns a debounced function that checks all open files with their imports and sends the diagnostics.
 */
export function checker(connection: Connection, { project, current }: Workspace): () => void {
  let waiting: NodeJS.Timeout | undefined;
  let shown = new Set<string>();
  const check = () => {
    const problems = problemsIn(current(() => openPrograms(project)));
    for (const file of shown) if (!problems.has(file)) send(file, []);
    for (const [file, found] of problems) send(file, [...found.values()]);
    shown = new Set(problems.keys());
  };
  const send = (file: string, found: readonly Diagnostic[]) => {
    const text = textOf(project, file) ?? "";
    const diagnostics = found.map((it) => shownProblem(text, it));
    // Sending fails only when the editor has closed, which also ends the server.
    connection.sendDiagnostics({ uri: uriOf(file), diagnostics }).catch(() => {});
  };
  return () => {
    clearTimeout(waiting);
    waiting = setTimeout(check, quietMilliseconds);
  };
}

/** Returns the problems by file, without duplicates where programs share a file. */
function problemsIn(
  programs: readonly (readonly Source[])[],
): ReadonlyMap<string, ReadonlyMap<string, Diagnostic>> {
  const problems = new Map<string, Map<string, Diagnostic>>();
  for (const sources of withoutParts(programs)) {
    for (const { path } of sources) problems.set(path, problems.get(path) ?? new Map());
    for (const it of diagnose(sources)) {
      problems.get(it.file)?.set(`${it.region.start} ${it.code}`, it);
    }
  }
  return problems;
}

/** Leaves out the programs that another one contains. */
function withoutParts(programs: readonly (readonly Source[])[]): readonly (readonly Source[])[] {
  const kept: { readonly sources: readonly Source[]; readonly files: ReadonlySet<string> }[] = [];
  for (const sources of programs.toSorted((one, other) => other.length - one.length)) {
    if (kept.some(({ files }) => sources.every((it) => files.has(it.path)))) continue;
    kept.push({ sources, files: new Set(sources.map((it) => it.path)) });
  }
  return kept.map(({ sources }) => sources);
}

function shownProblem(text: string, { code, severity, region, message, hint }: Diagnostic) {
  return {
    source: "yichus",
    code,
    severity: severity === "lint" ? DiagnosticSeverity.Warning : DiagnosticSeverity.Error,
    range: rangeOf(text, region),
    message: hint === null ? message : `${message}\n${hint}`,
    tags: code.startsWith("Unused") ? [DiagnosticTag.Unnecessary] : [],
  };
}
