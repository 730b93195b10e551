import { compile } from "../../solver/bosatsu/compile.ts";
import { parse } from "../../solver/bosatsu/parse/parse.ts";
import { renderProblem } from "../../solver/bosatsu/report/render.ts";
import type { Problem } from "../../solver/bosatsu/tree/problem.ts";
import { readRepositoryFile, readRepositoryFiles } from "./corpus.ts";
import { mutatedTexts } from "./mutate.ts";
import { assertThat, type FuzzSubject } from "./subject.ts";

const programs = [
  ...readRepositoryFiles("content/demos", ".bosatsu"),
  ...readRepositoryFiles("solver/bosatsu/cases", ".bosatsu"),
  ...readRepositoryFiles("solver/bosatsu/library", ".bosatsu"),
];

/** Asserts that a diagnostic has a location in its source text and a message. */
function assertClearDiagnostic(problem: Problem, text: string): void {
  const { start, end } = problem.region;
  assertThat(
    0 <= start && start <= end && end <= text.length,
    `${problem.code} lies at ${start}-${end}`,
  );
  assertThat(
    /^\S+:\d+:\d+: \w+/.test(renderProblem(problem, text)),
    `${problem.code} is rendered without a location`,
  );
}

const parserSubject: FuzzSubject = {
  name: "parser",
  inputs: mutatedTexts(programs),
  testRunCount: 500,
  check: (text) => {
    const { ok, problems } = parse({ path: "a.bosatsu", text });
    for (const problem of problems) assertClearDiagnostic(problem, text);
    assertThat(ok || problems.length > 0, "rejected without a diagnostic");
    return ok ? "accepted" : "rejected";
  },
};

const typeCheckerSubject: FuzzSubject = {
  name: "type checker",
  inputs: mutatedTexts(programs),
  testRunCount: 120,
  check: (text) => {
    const { failed, problems, texts } = compile([{ path: "a.bosatsu", text }], { lints: "warn" });
    for (const problem of problems) assertClearDiagnostic(problem, texts.get(problem.path) ?? "");
    assertThat(!failed || problems.length > 0, "failed without a problem");
    return failed ? "rejected" : "accepted";
  },
};

const directory = "content/demos/admission";
const [ledger, spec] = ["ledger.bosatsu", "ledger.spec.bosatsu"].map((name) => ({
  path: name,
  text: readRepositoryFile(`${directory}/${name}`),
}));

/** Fuzzes one package of a program that has several. Errors in that package must not be attributed to the others. */
const multiPackageSubject: FuzzSubject = {
  name: "type checker, several packages",
  inputs: mutatedTexts([ledger?.text ?? ""]),
  testRunCount: 60,
  check: (text) => {
    assertThat(spec !== undefined, "no specification");
    const sources = [{ path: "ledger.bosatsu", text }, spec];
    const { failed, problems, texts } = compile(sources, { lints: "warn" });
    for (const problem of problems) assertClearDiagnostic(problem, texts.get(problem.path) ?? "");
    assertThat(!failed || problems.length > 0, "failed without a problem");
    return failed ? "rejected" : "accepted";
  },
};

export const languageSubjects: readonly FuzzSubject[] = [
  parserSubject,
  typeCheckerSubject,
  multiPackageSubject,
];
