import { type Connection, DiagnosticSeverity, DiagnosticTag } from "vscode-languageserver/node";
import type { Diagnostic } from "../bosatsu/inspect/diagnostics.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { diagnose } from "./language-features.ts";
import { pathToUri, regionToRange } from "./positions.ts";
import { getOpenPrograms, getText } from "./project.ts";
import type { EditorWorkspace } from "./workspace.ts";

/** How long typing must pause before the sources are checked. */
const debounceMs = 30;

/**
 * Returns a debounced function that checks all open files with their imports and sends the diagnostics.
 */
export function createDiagnosticsPublisher(
  connection: Connection,
  { project, getFreshPrograms }: EditorWorkspace,
): () => void {
  let timer: NodeJS.Timeout | undefined;
  let publishedFiles = new Set<string>();
  const check = () => {
    const problems = collectProblems(getFreshPrograms(() => getOpenPrograms(project)));
    for (const file of publishedFiles) if (!problems.has(file)) send(file, []);
    for (const [file, fileProblems] of problems) send(file, [...fileProblems.values()]);
    publishedFiles = new Set(problems.keys());
  };
  const send = (file: string, fileProblems: readonly Diagnostic[]) => {
    const text = getText(project, file) ?? "";
    const diagnostics = fileProblems.map((it) => toLspDiagnostic(text, it));
    // Sending fails only when the editor has closed, which also ends the server.
    connection.sendDiagnostics({ uri: pathToUri(file), diagnostics }).catch(() => {});
  };
  return () => {
    clearTimeout(timer);
    timer = setTimeout(check, debounceMs);
  };
}

/** Returns the problems by file, without duplicates where programs share a file. */
function collectProblems(
  programs: readonly (readonly Source[])[],
): ReadonlyMap<string, ReadonlyMap<string, Diagnostic>> {
  const problems = new Map<string, Map<string, Diagnostic>>();
  for (const sources of dropContainedPrograms(programs)) {
    for (const { path } of sources) problems.set(path, problems.get(path) ?? new Map());
    for (const it of diagnose(sources)) {
      problems.get(it.file)?.set(`${it.region.start} ${it.code}`, it);
    }
  }
  return problems;
}

/** Drops each program whose files all belong to another program. */
function dropContainedPrograms(
  programs: readonly (readonly Source[])[],
): readonly (readonly Source[])[] {
  const retained: { readonly sources: readonly Source[]; readonly files: ReadonlySet<string> }[] =
    [];
  for (const sources of programs.toSorted((one, other) => other.length - one.length)) {
    if (retained.some(({ files }) => sources.every((it) => files.has(it.path)))) continue;
    retained.push({ sources, files: new Set(sources.map((it) => it.path)) });
  }
  return retained.map(({ sources }) => sources);
}

function toLspDiagnostic(text: string, { code, severity, region, message, hint }: Diagnostic) {
  return {
    source: "yichus",
    code,
    severity: severity === "lint" ? DiagnosticSeverity.Warning : DiagnosticSeverity.Error,
    range: regionToRange(text, region),
    message: hint === null ? message : `${message}\n${hint}`,
    tags: code.startsWith("Unused") ? [DiagnosticTag.Unnecessary] : [],
  };
}
