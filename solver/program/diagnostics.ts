import { regionOfPointer } from "@receipts/formats/json/json-place.ts";
import { withoutMark } from "@receipts/formats/text/byte-order-mark.ts";
import { render, wordsOf } from "../bosatsu/report/render.ts";
import { isLint, type Problem } from "../bosatsu/tree/problem.ts";
import { positionAt, type Region, type Source } from "../bosatsu/tree/source.ts";
import type { Fault } from "./fault.ts";
import { faultText } from "./fault-text.ts";

/** The errors that an engine found in the sources and in the question: a batch or a scenario. */
export type Found = {
  readonly problems: readonly Problem[];
  readonly texts: ReadonlyMap<string, string>;
} & ({ readonly ok: true } | { readonly ok: false; readonly fault: Fault | undefined });

/** An error or a lint as plain data. */
export type Diagnostic = {
  readonly code: string;
  readonly severity: "error" | "lint";
  readonly message: string;
  readonly hint: string | undefined;
  /** `undefined` when it concerns the sources as a whole. */
  readonly place: TextPlace | undefined;
};

type TextPlace = {
  readonly path: string;
  /** Lines and columns count from 1. */
  readonly line: number;
  readonly column: number;
  /** Offsets into the text. Columns and offsets count UTF-16 code units, as JavaScript strings do. */
  readonly start: number;
  readonly end: number;
};

/** Returns the compiler's problems, followed by the fault if there is one. */
export function diagnosticsOf(found: Found, asked: Source): readonly Diagnostic[] {
  const problems = compilerDiagnostics(found);
  if (found.ok || found.fault === undefined) return problems;
  const { at, message, hint } = found.fault;
  const question = { path: asked.path, text: withoutMark(asked.text) };
  const texts = new Map([...found.texts, [question.path, question.text]]);
  const place = placeOf(at, question);
  const code = faultCodes[at.tag];
  return [
    ...problems,
    { code, severity: "error", message, hint, place: place && textPlace(place, texts) },
  ];
}

const faultCodes: Readonly<Record<Fault["at"]["tag"], string>> = {
  source: "UnfitProgram",
  sources: "UnfitProgram",
  question: "UnfitQuestion",
  "question text": "NoJson",
};

export function compilerDiagnostics({
  problems,
  texts,
}: Pick<Found, "problems" | "texts">): readonly Diagnostic[] {
  return problems.map((problem) => {
    const { code, path, region } = problem;
    const { message, hint } = wordsOf(problem, texts.get(path) ?? "");
    const severity = isLint(problem) ? "lint" : "error";
    return { code, severity, message, hint, place: textPlace({ path, region }, texts) };
  });
}

function textPlace({ path, region }: FileRegion, texts: ReadonlyMap<string, string>): TextPlace {
  const { start, end } = region;
  return { path, ...positionAt(texts.get(path) ?? "", start), start, end };
}

type FileRegion = { readonly path: string; readonly region: Region };

/** Renders problems and fault as the command line prints them; empty when there are none. */
export function problemsText(found: Found, questionPath: string): string {
  const { problems, texts } = found;
  const rendered = problems.map((problem) => render(problem, texts.get(problem.path) ?? ""));
  if (!found.ok && found.fault !== undefined) {
    rendered.push(faultText(found.fault, questionPath, texts));
  }
  return rendered.join("\n");
}

function placeOf(at: Fault["at"], { path, text }: Source): FileRegion | undefined {
  switch (at.tag) {
    case "source":
      return at.place;
    case "question":
      return { path, region: regionOfPointer(text, at.pointer) };
    case "question text": {
      const lines = text.split("\n").slice(0, at.line - 1);
      const start = lines.reduce((sum, line) => sum + line.length + 1, at.column - 1);
      return { path, region: { start, end: Math.min(start + 1, text.length) } };
    }
    case "sources":
      return undefined;
  }
}
