import { createInterface, type Interface } from "node:readline";
import type { World } from "@receipts/command-line/world.ts";
import { noSource } from "../bosatsu/expression/ask.ts";
import { answerLine, type Session } from "../bosatsu/expression/session.ts";
import { readSources } from "../tasks/sources.ts";
import { historyFile, readHistory, writeHistory } from "./history.ts";

const historyMax = 1000;

const welcome = `Type an expression to evaluate it, or a definition to keep it: x = 1, def f(n): n.add(x), from P import y.
:type EXPRESSION shows a type, :forget drops your definitions, :quit or Ctrl-D exits.
`;

/** Runs the REPL. Expressions are evaluated in the scope of the last source given. */
export async function repl(
  { paths }: { readonly paths: readonly string[] },
  world: World,
): Promise<number> {
  const reading = readSources(world.files, paths);
  if (!reading.ok) {
    for (const fault of reading.faults) world.error(`${fault}\n`);
    return 2;
  }
  const { sources } = reading;
  await answerAll({ sources: sources.length === 0 ? [noSource] : sources, begun: "" }, world);
  return 0;
}

async function answerAll(start: Session, world: World): Promise<void> {
  const isTerminal = process.stdin.isTTY === true;
  const lines = isTerminal ? typedLines() : createInterface({ input: process.stdin });
  const ready = (prompt: string): void => {
    lines.setPrompt(prompt);
    if (isTerminal) lines.prompt();
  };
  if (isTerminal) world.out(welcome);
  ready("> ");
  let session = start;
  for await (const line of lines) {
    if (line.trim() === ":quit") break;
    const answer = answerLine(session, line, (traced) => world.error(`${traced}\n`));
    session = answer.session.sources.length === 0 ? start : answer.session;
    world.error(answer.fault ?? "");
    world.out(answer.text ?? "");
    ready(session.begun === "" ? "> " : ". ");
  }
  lines.close();
}

/** Opens the terminal for input, with the history of earlier sessions. */
function typedLines(): Interface {
  const kept = historyFile();
  const lines = createInterface({
    input: process.stdin,
    output: process.stdout,
    history: readHistory(kept),
    historySize: historyMax,
    removeHistoryDuplicates: true,
    prompt: "> ",
  });
  lines.on("history", (history: readonly string[]) => writeHistory(kept, history));
  return lines;
}
