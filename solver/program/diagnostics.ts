import { locateJsonPointer } from "@receipts/formats/json/json-location.ts";
import { stripByteOrderMark } from "@receipts/formats/text/byte-order-mark.ts";
import { getProblemMessage, renderProblem } from "../bosatsu/report/render.ts";
import { isLint, type Problem } from "../bosatsu/tree/problem.ts";
import { getLineAndColumn, type Region, type Source } from "../bosatsu/tree/source.ts";
import { formatInputError } from "./format-input-error.ts";
import type { InputErrorInfo } from "./input-error.ts";

/**
 * The errors that admission or the model checker found in the sources and in the input, which is a batch or a
 * scenario.
 */
export type ErrorReport = {
  readonly problems: readonly Problem[];
  readonly texts: ReadonlyMap<string, string>;
} & ({ readonly ok: true } | { readonly ok: false; readonly error: InputErrorInfo | undefined });

/** An error or a lint as plain data. */
export type Diagnostic = {
  readonly code: string;
  readonly severity: "error" | "lint";
  readonly message: string;
  readonly hint: string | undefined;
  /**
   * The source location, or `undefined` if the diagnostic concerns the sources as a whole. The name `place` is part of
   * the public API.
   */
  readonly place: TextLocation | undefined;
};

type TextLocation = {
  readonly path: string;
  /** Lines and columns count from 1. */
  readonly line: number;
  readonly column: number;
  /** Offsets into the text. Columns and offsets count UTF-16 code units, as JavaScript strings do. */
  readonly start: number;
  readonly end: number;
};

/** Returns the compiler's problems, followed by the input error if there is one. */
export function getDiagnostics(report: ErrorReport, inputSource: Source): readonly Diagnostic[] {
  const problems = getCompilerDiagnostics(report);
  if (report.ok || report.error === undefined) return problems;
  const { origin, message, hint } = report.error;
  const input = { path: inputSource.path, text: stripByteOrderMark(inputSource.text) };
  const texts = new Map([...report.texts, [input.path, input.text]]);
  const location = resolveLocation(origin, input);
  const code = errorCodes[origin.tag];
  return [
    ...problems,
    { code, severity: "error", message, hint, place: location && toTextLocation(location, texts) },
  ];
}

const errorCodes: Readonly<Record<InputErrorInfo["origin"]["tag"], string>> = {
  source: "UnfitProgram",
  sources: "UnfitProgram",
  "input pointer": "UnfitQuestion",
  "input text": "NoJson",
};

export function getCompilerDiagnostics({
  problems,
  texts,
}: Pick<ErrorReport, "problems" | "texts">): readonly Diagnostic[] {
  return problems.map((problem) => {
    const { code, path, region } = problem;
    const { message, hint } = getProblemMessage(problem, texts.get(path) ?? "");
    const severity = isLint(problem) ? "lint" : "error";
    return { code, severity, message, hint, place: toTextLocation({ path, region }, texts) };
  });
}

function toTextLocation(
  { path, region }: FileRegion,
  texts: ReadonlyMap<string, string>,
): TextLocation {
  const { start, end } = region;
  return { path, ...getLineAndColumn(texts.get(path) ?? "", start), start, end };
}

type FileRegion = { readonly path: string; readonly region: Region };

/** Renders the problems and the input error as the command line prints them. Returns an empty string if there are none. */
export function formatProblems(report: ErrorReport, inputPath: string): string {
  const { problems, texts } = report;
  const rendered = problems.map((problem) => renderProblem(problem, texts.get(problem.path) ?? ""));
  if (!report.ok && report.error !== undefined) {
    rendered.push(formatInputError(report.error, inputPath, texts));
  }
  return rendered.join("\n");
}

function resolveLocation(
  origin: InputErrorInfo["origin"],
  { path, text }: Source,
): FileRegion | undefined {
  switch (origin.tag) {
    case "source":
      return origin.location;
    case "input pointer":
      return { path, region: locateJsonPointer(text, origin.pointer) };
    case "input text": {
      const lines = text.split("\n").slice(0, origin.line - 1);
      const start = lines.reduce((sum, line) => sum + line.length + 1, origin.column - 1);
      return { path, region: { start, end: Math.min(start + 1, text.length) } };
    }
    case "sources":
      return undefined;
  }
}
