import { compile } from "../compile.ts";
import { createImportEdit } from "../inspect/complete.ts";
import { renderProblem } from "../report/render.ts";
import { formatType } from "../report/type-text.ts";
import { isLint } from "../tree/problem.ts";
import { normalizeSource, type Source } from "../tree/source.ts";
import { compileExpression } from "./compile-expression.ts";
import { evaluateExpression } from "./evaluate-expression.ts";

/**
 * The state of a REPL: its sources, with new definitions appended to the last, and any unfinished
 * input.
 */
export type ReplSession = { readonly sources: readonly Source[]; readonly pendingInput: string };

export type ReplResponse = {
  /** The session after this line. It has no sources after `:forget`. */
  readonly session: ReplSession;
  readonly text?: string;
  readonly error?: string;
};

/** Handles one line of REPL input: a definition, an import, an expression or a `:command`. */
export function handleReplLine(
  session: ReplSession,
  line: string,
  trace: (line: string) => void,
): ReplResponse {
  const { sources, pendingInput } = session;
  const input = pendingInput === "" ? line : `${pendingInput}\n${line}`;
  const idleSession: ReplSession = { sources, pendingInput: "" };
  if (input.trim() === "") return { session: idleSession };
  if (input.trim() === ":forget") return { session: { sources: [], pendingInput: "" } };
  const [, typeQuery] = /^:type\s+([\s\S]+)$/.exec(input.trim()) ?? [];
  if (typeQuery === undefined && input.startsWith(":")) {
    return {
      session: idleSession,
      error: "Unknown command. Use :type EXPRESSION, :forget or :quit.\n",
    };
  }
  // Input that opens a block continues until an empty line.
  if (line.trim() !== "" && (pendingInput !== "" || /[:([{=]$|->$|\\$/.test(line.trimEnd()))) {
    return { session: { sources, pendingInput: input } };
  }
  if (typeQuery !== undefined) return { session: idleSession, ...describeType(sources, typeQuery) };
  const definitionResult = addDefinition(sources, input);
  if (definitionResult !== undefined)
    return { ...definitionResult, session: { ...idleSession, ...definitionResult.session } };
  const result = evaluateExpression(sources, input.trim(), trace);
  return result.ok
    ? { session: idleSession, text: result.value }
    : { session: idleSession, error: result.error };
}

function describeType(
  sources: readonly Source[],
  expression: string,
): Pick<ReplResponse, "text" | "error"> {
  const compiledExpression = compileExpression(sources, expression);
  if (!compiledExpression.ok)
    return { error: compiledExpression.error.map((it) => `${it}\n`).join("") };
  return { text: `${formatType(compiledExpression.value.type)}\n` };
}

const definitionPattern =
  /^(?:def|struct|enum|type|external|operator)\s|^[a-z]\w*(?:\s*:[^=]*)?\s*=(?![-/%*+<>!$&^|?~.=])|^\([^=]*\)\s*=(?!=)/;

/** Adds a definition or an import to the last source. Returns `undefined` if the input is neither. */
function addDefinition(
  sources: readonly Source[],
  input: string,
): (Omit<ReplResponse, "session"> & { readonly session: Partial<ReplSession> }) | undefined {
  const last = sources.at(-1);
  if (last === undefined) return undefined;
  const { text } = normalizeSource(last);
  const [, from, names] = /^from\s+([\w/]+)\s+import\s+(.+)$/.exec(input.trim()) ?? [];
  let updatedText = `${text.trimEnd()}\n${input.trimEnd()}\n`;
  if (from !== undefined && names !== undefined) {
    const edit = createImportEdit(text, { name: names, from });
    updatedText = text.slice(0, edit.offset) + edit.text + text.slice(edit.offset);
  } else if (!definitionPattern.test(input)) {
    return undefined;
  }
  const updatedSources = [...sources.slice(0, -1), { path: last.path, text: updatedText }];
  const { problems, texts } = compile(updatedSources, { lints: "warn" });
  const errors = problems.filter((problem) => !isLint(problem));
  if (errors.length === 0) return { session: { sources: updatedSources } };
  const errorText = errors.map((it) => `${renderProblem(it, texts.get(it.path) ?? "")}\n`).join("");
  return { session: {}, error: errorText };
}
