import path from "node:path";
import type { Code } from "mdast";
import { languages } from "../../blocks/languages.ts";
import type { Range } from "../../markdown/markdown-layout.ts";
import { createPartFinder, formatExcerpt } from "../notes.ts";
import { isOn } from "../source/fields.ts";
import type { SourceCell } from "../source/source.ts";
import {
  type CellOptions,
  listChangedOptions,
  listDroppedOptions,
  readCellOptions,
} from "./cell-options.ts";
import type { Context } from "./context.ts";
import { isFile } from "./pictures.ts";

/** The lines that only IPython executes: magics, shell commands, requests for help and a top-level `await`. */
const ipythonLine =
  /^[ \t]*(?:\w+ *= *)?(?:%%?[a-z]|! *[a-z./{]).*|^\?+[\w.]+$|^[\w.]+\?+$|^(?:\w+ *= *)?await .*/gm;

/** Converts a cell into a notebook's cell, a listing or nothing. */
export function convertCell(
  cell: SourceCell,
  context: Context,
  mayExecute = true,
): readonly Code[] {
  const { notes } = context;
  const options = readCellOptions(cell, context);
  // An R cell can hide all later ones.
  if (/opts_chunk\$set\(.*\b(?:echo|include) *= *F/s.test(cell.code))
    context.state.cellDefaults = { ...context.state.cellDefaults, echo: false };
  if (options.isRemoved) {
    notes.addDropped(cell, "a cell that is tagged remove-cell, although later cells may need it");
    return [];
  }
  if (options.isEvaluated && cell.language !== "python")
    notes.addTask(
      cell,
      `this {${formatExcerpt(cell.language)}} cell is not executed, so its output is missing. Rewrite it in Python, or add its result`,
    );
  else if (options.isEvaluated && mayExecute) return convertPythonCell(cell, options, context);
  if (!options.showsCode) {
    notes.addDropped(cell, "a hidden cell that is not executed");
    return [];
  }
  listDroppedOptions(cell, { ...options, kept: {} }, context);
  listChangedOptions(cell, { ...options, kept: {} }, context);
  return [createListing(cell.language, options.code)];
}

/** Returns code that is only shown, in the language with which a fence's `info` starts. */
export function createListing(info: string, code: string): Code {
  const [, lang = null] = /^[{. ]*(\w[\w+#-]*)(?![\w=-])/.exec(info) ?? [];
  return { type: "code", lang, value: code };
}

/** Returns the content of a code span. An inline value that must not be executed loses its language, and is listed. */
export function convertInlineCode(code: string, range: Range, context: Context): string {
  const [prefix = "", language = ""] =
    /^\{(\w+)\}\s+(?=\S)/.exec(code) ?? /^(?=(r) +[\w(])/.exec(code) ?? [];
  if (!languages.has(language) && language !== "r" && language !== "julia") return code;
  if (language === "python" && isOn(context.state.cellDefaults["eval"] ?? true)) {
    context.state.hasCells = true;
    return code;
  }
  context.notes.addTask(
    range,
    `the inline value ${formatExcerpt(code)} is not executed. Replace it with its result`,
  );
  return code.slice(prefix.length);
}

function convertPythonCell(
  cell: SourceCell,
  options: CellOptions,
  context: Context,
): readonly Code[] {
  const { source, notes } = context;
  const find = createPartFinder(source.text, cell);
  const code = options.code.replaceAll(/^%(?:matplotlib|config)\b.*\n?/gm, (line) => {
    notes.addDropped(find(line.trim()), `the line ${formatExcerpt(line)}`);
    return "";
  });
  if (code.trim() === "") {
    notes.addDropped(cell, "an empty cell");
    return [];
  }
  listDroppedOptions(cell, options, context);
  listChangedOptions(cell, options, context);
  listObstacles(code, cell, context);
  const hidden = [!options.showsCode && "code", !options.showsOutput && "output"].filter(Boolean);
  if (hidden.length > 0)
    notes.addTask(
      cell,
      `a deploy publishes this cell's hidden ${hidden.join(" and ")}. Remove anything private`,
    );
  context.state.hasCells = true;
  const head = Object.entries(options.kept).map(
    ([key, value]) => `#| ${key}: ${JSON.stringify(value)}\n`,
  );
  return [{ type: "code", lang: "{python}", value: head.join("") + code }];
}

/** Lists the lines that Python refuses, and the files of the old site that the code seems to need. */
function listObstacles(code: string, cell: Range, { id, source, project, notes }: Context): void {
  const findLine = createPartFinder(source.text, cell);
  for (const [line] of code.matchAll(ipythonLine))
    notes.addTask(
      findLine(line),
      `only IPython can execute ${formatExcerpt(line)}. Rewrite it in Python, or delete it`,
    );
  const findName = createPartFinder(source.text, cell);
  for (const [written, , literal, module] of code.matchAll(
    /(["'])(.*?)\1|^(?:from|import) (\w+)/gm,
  )) {
    const name = literal ?? `${module}.py`;
    if (![project.postDirectory, project.top].some((base) => isFile(path.join(base, name))))
      continue;
    const target = path.join(id, name);
    const step = target.startsWith(`${id}/`)
      ? `to ${formatExcerpt(target)}`
      : `into ${id}/ and correct the path`;
    notes.addTask(
      findName(written),
      `if the cell reads ${formatExcerpt(name)}, copy it ${step}. A deploy publishes it`,
    );
  }
}
