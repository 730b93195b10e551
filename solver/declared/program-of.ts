import { sha256OfText } from "@receipts/formats/text/digest.ts";
import type { GivenFile } from "../admission/admit.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { readDeclaration } from "./declaration.ts";
import { programText } from "./program-text.ts";

/**
 * Turns a JSON declaration into Bosatsu source, keeping its path and digest. Returns other files
 * unchanged, and a message on error.
 */
export async function programOf(source: Source): Promise<GivenFile | string> {
  const { path, text } = source;
  if (!path.endsWith(".json")) return source;
  const declaration = readDeclaration(text);
  if (typeof declaration === "string") return `${path}:${declaration}.`;
  const wording = { package: "Declared", about: "Generated from JSON rules." };
  return { path, text: programText(declaration, wording), sha256: await sha256OfText(text) };
}
