import { formatSnippet } from "../bosatsu/report/snippet.ts";
import { getLineAndColumn } from "../bosatsu/tree/source.ts";
import type { InputErrorInfo } from "./input-error.ts";

/** Renders an input error with its location. `inputPath` is the file of the batch or scenario. */
export function formatInputError(
  { origin, message, hint }: InputErrorInfo,
  inputPath: string,
  texts: ReadonlyMap<string, string>,
): string {
  const hintLines = hint === undefined ? [] : ["", `Hint: ${hint}`];
  const joinLines = (head: readonly string[]): string =>
    [...head, ...hintLines].map((line) => `${line}\n`).join("");
  switch (origin.tag) {
    case "sources":
      return joinLines([message]);
    case "input pointer":
      return joinLines([
        `${inputPath}: at ${origin.pointer === "" ? "the top level" : origin.pointer}: ${message}.`,
      ]);
    case "input text":
      return joinLines([`${inputPath}:${origin.line}:${origin.column}: ${message}.`]);
    case "source": {
      const { path, region } = origin.location;
      const text = texts.get(path) ?? "";
      const { line, column } = getLineAndColumn(text, region.start);
      const frame = formatSnippet(text, region).map((row) => `  ${row}`);
      return joinLines([`${path}:${line}:${column}`, message, "", ...frame]);
    }
  }
}
