import { createInterface, type Interface } from "node:readline";
import type { CommandContext } from "@receipts/command-line/context.ts";
import { emptySource } from "../bosatsu/expression/compile-expression.ts";
import { handleReplLine, type ReplSession } from "../bosatsu/expression/session.ts";
import { readSources } from "../commands/sources.ts";
import { getHistoryPath, readHistory, writeHistory } from "./history.ts";

const historyMax = 1000;

const welcome = `Type an expression to evaluate it, or a definition to keep it: x = 1, def f(n): n.add(x), from P import y.
:type EXPRESSION shows a type, :forget drops your definitions, :quit or Ctrl-D exits.
`;

/** Runs the REPL. Expressions are evaluated in the scope of the last source given. */
export async function runRepl(
  { paths }: { readonly paths: readonly string[] },
  context: CommandContext,
): Promise<number> {
  const loaded = readSources(context.files, paths);
  if (!loaded.ok) {
    for (const message of loaded.error) context.error(`${message}\n`);
    return 2;
  }
  const sources = loaded.value;
  await evaluateLines(
    { sources: sources.length === 0 ? [emptySource] : sources, pendingInput: "" },
    context,
  );
  return 0;
}

async function evaluateLines(initialSession: ReplSession, context: CommandContext): Promise<void> {
  const isTerminal = process.stdin.isTTY === true;
  const lines = isTerminal ? openTerminalInput() : createInterface({ input: process.stdin });
  const showPrompt = (prompt: string): void => {
    lines.setPrompt(prompt);
    if (isTerminal) lines.prompt();
  };
  if (isTerminal) context.out(welcome);
  showPrompt("> ");
  let session = initialSession;
  for await (const line of lines) {
    if (line.trim() === ":quit") break;
    const response = handleReplLine(session, line, (traceLine) => context.error(`${traceLine}\n`));
    session = response.session.sources.length === 0 ? initialSession : response.session;
    context.error(response.error ?? "");
    context.out(response.text ?? "");
    showPrompt(session.pendingInput === "" ? "> " : ". ");
  }
  lines.close();
}

/** Opens the terminal for input, with the history of earlier sessions. */
function openTerminalInput(): Interface {
  const historyPath = getHistoryPath();
  const lines = createInterface({
    input: process.stdin,
    output: process.stdout,
    history: readHistory(historyPath),
    historySize: historyMax,
    removeHistoryDuplicates: true,
    prompt: "> ",
  });
  lines.on("history", (history: readonly string[]) => writeHistory(historyPath, history));
  return lines;
}
