import { compile } from "../compile.ts";
import { importEdit } from "../inspect/complete.ts";
import { render } from "../report/render.ts";
import { typeText } from "../report/type-text.ts";
import { isLint } from "../tree/problem.ts";
import { plainSource, type Source } from "../tree/source.ts";
import { ask } from "./ask.ts";
import { evaluateExpression } from "./evaluate-expression.ts";

/**
 * The state of a REPL: its sources, with new definitions appended to the last, and any unfinished
 * input.
 */
export type Session = { readonly sources: readonly Source[]; readonly begun: string };

export type Answer = {
  /** Has no sources after `:forget`. */
  readonly session: Session;
  readonly text?: string;
  readonly fault?: string;
};

/** Handles one line of REPL input: a definition, an import, an expression or a `:command`. */
export function answerLine(session: Session, line: string, trace: (line: string) => void): Answer {
  const { sources, begun } = session;
  const input = begun === "" ? line : `${begun}\n${line}`;
  const done: Session = { sources, begun: "" };
  if (input.trim() === "") return { session: done };
  if (input.trim() === ":forget") return { session: { sources: [], begun: "" } };
  const [, typed] = /^:type\s+([\s\S]+)$/.exec(input.trim()) ?? [];
  if (typed === undefined && input.startsWith(":")) {
    return { session: done, fault: "Unknown command. Use :type EXPRESSION, :forget or :quit.\n" };
  }
  // A line that opens a block goes on until an empty one.
  if (line.trim() !== "" && (begun !== "" || /[:([{=]$|->$|\\$/.test(line.trimEnd()))) {
    return { session: { sources, begun: input } };
  }
  if (typed !== undefined) return { session: done, ...typeOf(sources, typed) };
  const defined = define(sources, input);
  if (defined !== undefined) return { ...defined, session: { ...done, ...defined.session } };
  return { session: done, ...evaluateExpression(sources, input.trim(), trace) };
}

function typeOf(sources: readonly Source[], expression: string): Pick<Answer, "text" | "fault"> {
  const asked = ask(sources, expression);
  if (!asked.ok) return { fault: asked.faults.map((it) => `${it}\n`).join("") };
  return { text: `${typeText(asked.type)}\n` };
}

const definition =
  /^(?:def|struct|enum|type|external|operator)\s|^[a-z]\w*(?:\s*:[^=]*)?\s*=(?![-/%*+<>!$&^|?~.=])|^\([^=]*\)\s*=(?!=)/;

/** Adds a definition or an import to the last source; undefined where the text is neither. */
function define(
  sources: readonly Source[],
  input: string,
): (Omit<Answer, "session"> & { readonly session: Partial<Session> }) | undefined {
  const last = sources.at(-1);
  if (last === undefined) return undefined;
  const { text } = plainSource(last);
  const [, from, names] = /^from\s+([\w/]+)\s+import\s+(.+)$/.exec(input.trim()) ?? [];
  let added = `${text.trimEnd()}\n${input.trimEnd()}\n`;
  if (from !== undefined && names !== undefined) {
    const edit = importEdit(text, { name: names, from });
    added = text.slice(0, edit.at) + edit.text + text.slice(edit.at);
  } else if (!definition.test(input)) {
    return undefined;
  }
  const changed = [...sources.slice(0, -1), { path: last.path, text: added }];
  const { problems, texts } = compile(changed, { lints: "warn" });
  const errors = problems.filter((problem) => !isLint(problem));
  if (errors.length === 0) return { session: { sources: changed } };
  const fault = errors.map((it) => `${render(it, texts.get(it.path) ?? "")}\n`).join("");
  return { session: {}, fault };
}
