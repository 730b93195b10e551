import { failure, type Result, success } from "@receipts/formats/result.ts";
import { sha256OfText } from "@receipts/formats/text/digest.ts";
import type { InputFile } from "../admission/input-file.ts";
import type { FileLayout } from "../admission/layout/layout.ts";
import { compile } from "../bosatsu/compile.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { readDeclaration } from "./declaration.ts";
import { generateProgram } from "./generate-program.ts";
import { findNameClash } from "./name-clash.ts";

/**
 * Converts a file of JSON rules to Bosatsu source, keeping the original file's path and digest. Other files are
 * returned unchanged. Returns a failure with a message if the rules are invalid.
 */
export async function convertRules(
  source: Source,
  { scale }: Pick<FileLayout, "scale"> = {},
): Promise<Result<InputFile, string>> {
  const { path, text } = source;
  if (!path.toLowerCase().endsWith(".json")) return success(source);
  const declaration = readDeclaration(text, scale);
  if (!declaration.ok) return failure(`${path}:${declaration.error}.`);
  const options = { package: "Declared", description: "Generated from JSON rules." };
  const generated = { path, text: generateProgram(declaration.value, options) };
  // Whether a name really clashes depends on the other rules, so a clash is reported only if the program fails to
  // compile.
  const clash = findNameClash(declaration.value);
  if (clash !== undefined && compile([generated], { lints: "error" }).failed) {
    return failure(`${path}:${clash}.`);
  }
  return success({ ...generated, sha256: await sha256OfText(text) });
}

/**
 * Converts each JSON rules file among the sources. `isDeclared` says whether there was one. Returns a failure with a
 * message if any is invalid.
 */
export async function convertRuleSources(
  inputs: readonly Source[],
  layout: Pick<FileLayout, "scale"> = {},
): Promise<
  Result<{ readonly sources: readonly InputFile[]; readonly isDeclared: boolean }, string>
> {
  const converted = await Promise.all(inputs.map((source) => convertRules(source, layout)));
  const sources = converted.flatMap((each) => (each.ok ? [each.value] : []));
  const isDeclared = inputs.some(({ path }) => path.toLowerCase().endsWith(".json"));
  return converted.find((each) => !each.ok) ?? success({ sources, isDeclared });
}
