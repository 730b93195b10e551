import { createPartFinder, formatExcerpt } from "../notes.ts";
import { isHidden } from "../pandoc/attributes.ts";
import { findLeadingFlag } from "../source/fastpages.ts";
import { type Fields, getFields, isOff, isOn, listTexts, parseFields } from "../source/fields.ts";
import type { SourceCell } from "../source/source.ts";
import type { Context } from "./context.ts";

export type CellOptions = {
  /** The code after the options. */
  readonly code: string;
  readonly isRemoved: boolean;
  readonly isEvaluated: boolean;
  readonly showsCode: boolean;
  readonly showsOutput: boolean;
  /** The options that a notebook's cell gets. */
  readonly kept: Fields;
  /** The options in the cell's first lines. */
  readonly written: Fields;
};

/** The options that a post or a project can set for all cells. */
export const inheritedOptions = [
  "eval",
  "echo",
  "output",
  "include",
  "error",
  "code-fold",
  "code-summary",
];

const optionLine = /^\s*(?:#|\/\/|%%|--) ?\| ?/;

export function getCellDefaults(settings: Fields, isJupyter: boolean): Fields {
  const defaults = Object.entries(settings).filter(([key]) => inheritedOptions.includes(key));
  // For a Jupyter file, these settings only choose its stored outputs.
  const isDisabled = !isJupyter && (isOff(settings["enabled"]) || isOff(settings["execute"]));
  return { ...Object.fromEntries(defaults), ...(isDisabled && { eval: false }) };
}

/** Combines a cell's own options with the defaults. A value that is not known to show something hides it. */
export function readCellOptions(cell: SourceCell, context: Context): CellOptions {
  const lines = cell.code.split("\n");
  const count = lines.findIndex((line) => line.trim() !== "" && !optionLine.test(line));
  const head = lines.splice(0, count < 0 ? lines.length : count);
  const written = parseOptionLines(head, cell, context);
  const all = { ...context.state.cellDefaults, ...cell.options, ...written };
  const tags = [...listTexts(cell.options["tags"]), ...listTexts(written["tags"])];
  tags.push(findLeadingFlag(lines[0] ?? "") ?? "");
  const hasTag = (pattern: RegExp) => tags.some((tag) => pattern.test(tag.replace("_", "-")));
  const allows = (key: string) =>
    isOn(all[key] ?? true) || all[key] === "fenced" || all[key] === "asis";
  const view = getFields(all, "jupyter");
  const isIncluded =
    allows("include") &&
    !hasTag(/^hide(?:-cell)?$/) &&
    !isHidden(listTexts(all["classes"]).join(" "));
  const hidesCode =
    hasTag(/^(?:remove|hide)-(?:input|code)$/) ||
    [view["source_hidden"], all["hide_input"]].some(isOn);
  const hidesOutput =
    hasTag(/^(?:remove|hide)-output$/) || isOn(view["outputs_hidden"]) || all["results"] === "hide";
  const showsCode = isIncluded && allows("echo") && !hidesCode;
  const showsOutput = isIncluded && allows("output") && !hidesOutput;
  return {
    code: lines.join("\n"),
    isRemoved: hasTag(/^remove-cell$/),
    isEvaluated: allows("eval"),
    showsCode,
    showsOutput,
    kept: selectOptions(all, showsCode, showsOutput),
    written,
  };
}

/** Lists the options of a cell that have no effect in the new post. */
export function listDroppedOptions(
  cell: SourceCell,
  { written, kept }: CellOptions,
  context: Context,
): void {
  const { source, notes } = context;
  const captions = Object.entries(cell.options).filter(([key]) => key.endsWith("cap"));
  for (const [key, value] of [...captions, ...Object.entries(written)]) {
    const isApplied = key in kept || /^(?:eval|echo|output|include|warning|message)$/.test(key);
    if (value !== "asis" && (isApplied || isOff(value))) continue;
    const place = createPartFinder(source.text, cell)(`${key}:`);
    const option = `the option ${formatExcerpt(`${key}: ${listTexts(value).join(", ")}`)}`;
    if (value === "asis" || /cap$|^file$/.test(key))
      notes.addTask(place, `${option} is dropped. Write its content in the post`);
    else notes.addDropped(place, option);
  }
}

/** Lists the options that a cell has with another value in the new post, such as a list of captions that became one. */
export function listChangedOptions(
  cell: SourceCell,
  { written, kept, isEvaluated, showsCode, showsOutput }: CellOptions,
  { source, notes }: Context,
): void {
  const switches: Fields = {
    eval: isEvaluated,
    echo: showsCode,
    output: showsOutput,
    include: showsCode || showsOutput,
  };
  for (const [key, value] of Object.entries({ ...cell.options, ...written })) {
    const isChanged = Object.hasOwn(switches, key)
      ? !isOn(value) && !isOff(value) && value !== "asis"
      : Object.hasOwn(kept, key) && Array.isArray(value) && value.length > 1;
    if (!isChanged) continue;
    const before = typeof value === "string" ? value : JSON.stringify(value);
    const after = JSON.stringify(switches[key] ?? kept[key]);
    notes.addTask(
      createPartFinder(source.text, cell)(`${key}:`),
      `the option ${key}: ${formatExcerpt(before)} became ${formatExcerpt(after)}. Check the cell`,
    );
  }
}

/** Parses each option alone, so that a mistake in one cannot undo an `eval: false`. */
function parseOptionLines(lines: readonly string[], cell: SourceCell, { notes }: Context): Fields {
  const yaml = lines.map((line) => line.replace(optionLine, "")).join("\n");
  const options: Record<string, unknown> = {};
  let isReadable = true;
  for (const option of yaml.split(/\n(?=\w| +(?:eval|echo|output|include):)/)) {
    const fields = parseFields(option.replace(/^([\w.-]+) *[:=] */, "$1: "));
    // knitr allows several options on one line.
    if (fields.ok && !/, *(?:eval|echo|include) *=/.test(option))
      Object.assign(options, fields.value);
    else {
      notes.addTask(
        cell,
        `the option ${formatExcerpt(option)} is unreadable, so the cell is hidden. Check its options`,
      );
      isReadable = false;
    }
  }
  return isReadable ? options : { ...options, include: false };
}

function selectOptions(all: Fields, showsCode: boolean, showsOutput: boolean): Fields {
  const getText = (key: string) => listTexts(all[key]).join(" ") || undefined;
  const fold = all["code-fold"] === "show" ? "show" : isOn(all["code-fold"]);
  const options = {
    label: getText("label"),
    ...(!showsCode && { [showsOutput ? "echo" : "include"]: false }),
    ...(showsCode && !showsOutput && { output: false }),
    ...(isOn(all["error"]) && { error: true }),
    ...(showsCode && fold && { "code-fold": fold, "code-summary": getText("code-summary") }),
    "fig-alt": getText("fig-alt"),
    "fig-cap": getText("fig-cap"),
  };
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
}
