import { sha256OfText } from "@receipts/formats/text/digest.ts";
import type { InputFile } from "../admission/input-file.ts";
import type { FileLayout } from "../admission/layout/layout.ts";
import { compile } from "../bosatsu/compile.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { readDeclaration } from "./declaration.ts";
import { generateProgram } from "./generate-program.ts";
import { findNameClash } from "./name-clash.ts";

/**
 * Turns a JSON declaration into Bosatsu source, keeping its path and digest. Returns other files
 * unchanged, and a message on error.
 */
export async function convertRules(
  source: Source,
  { scale }: Pick<FileLayout, "scale"> = {},
): Promise<InputFile | string> {
  const { path, text } = source;
  if (!path.toLowerCase().endsWith(".json")) return source;
  const declaration = readDeclaration(text, scale);
  if (typeof declaration === "string") return `${path}:${declaration}.`;
  const options = { package: "Declared", description: "Generated from JSON rules." };
  const generated = { path, text: generateProgram(declaration, options) };
  // Whether a name clashes depends on the other rules, so the compiler decides.
  const clash = findNameClash(declaration);
  if (clash !== undefined && compile([generated], { lints: "error" }).failed) {
    return `${path}:${clash}.`;
  }
  return { ...generated, sha256: await sha256OfText(text) };
}

/** Converts the JSON rules among the sources. Returns a message on error. */
export async function convertRuleSources(
  inputs: readonly Source[],
  layout: Pick<FileLayout, "scale"> = {},
): Promise<{ readonly sources: readonly InputFile[]; readonly isDeclared: boolean } | string> {
  const converted = await Promise.all(inputs.map((source) => convertRules(source, layout)));
  const sources = converted.filter((each) => typeof each !== "string");
  const isDeclared = inputs.some(({ path }) => path.toLowerCase().endsWith(".json"));
  return converted.find((each) => typeof each === "string") ?? { sources, isDeclared };
}
