import { sha256OfText } from "@receipts/formats/text/digest.ts";
import type { GivenFile } from "../admission/admit.ts";
import type { Layout } from "../admission/layout/layout.ts";
import { compile } from "../bosatsu/compile.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { readDeclaration } from "./declaration.ts";
import { nameClash } from "./name-clash.ts";
import { programText } from "./program-text.ts";

/**
 * Turns a JSON declaration into Bosatsu source, keeping its path and digest. Returns other files
 * unchanged, and a message on error.
 */
export async function programOf(
  source: Source,
  { scale }: Pick<Layout, "scale"> = {},
): Promise<GivenFile | string> {
  const { path, text } = source;
  if (!path.toLowerCase().endsWith(".json")) return source;
  const declaration = readDeclaration(text, scale);
  if (typeof declaration === "string") return `${path}:${declaration}.`;
  const wording = { package: "Declared", about: "Generated from JSON rules." };
  const generated = { path, text: programText(declaration, wording) };
  // Whether a name clashes depends on the other rules, so the compiler decides.
  const clash = nameClash(declaration);
  if (clash !== undefined && compile([generated], { lints: "error" }).failed) {
    return `${path}:${clash}.`;
  }
  return { ...generated, sha256: await sha256OfText(text) };
}

/** Converts the JSON rules among the sources. Returns a message on error. */
export async function programsOf(
  given: readonly Source[],
  layout: Pick<Layout, "scale"> = {},
): Promise<{ readonly sources: readonly GivenFile[]; readonly isDeclared: boolean } | string> {
  const made = await Promise.all(given.map((source) => programOf(source, layout)));
  const sources = made.filter((each) => typeof each !== "string");
  const isDeclared = given.some(({ path }) => path.toLowerCase().endsWith(".json"));
  return made.find((each) => typeof each === "string") ?? { sources, isDeclared };
}
