import type { PackageReference } from "@receipts/formats/solver/reference.ts";

/** Returns the path of a package's page, without the language: `library/yichus/spec`. */
export function getPackagePath(name: string): string {
  return `library/${name.toLowerCase()}`;
}

/** Splits a comment into paragraphs at blank lines. */
export function splitParagraphs(comment: string): readonly string[] {
  return comment.split(/\n\s*\n/).filter((paragraph) => paragraph.trim() !== "");
}

/** Returns the first sentence of a comment. */
export function getFirstSentence(comment: string): string {
  const [paragraph = ""] = splitParagraphs(comment);
  return /^.*?[.:](?=\s|$)/s.exec(paragraph)?.[0].replace(/:$/, ".") ?? paragraph;
}

/** Returns the id of an entry on the page of its package. */
export function getEntryAnchor(name: string): string {
  return name.replaceAll(" ", "-");
}

/** Formats a value with its type. If it has parameters, a comment line above names them. */
export function formatDeclaration({
  name,
  type,
  parameters,
}: PackageReference["values"][number]): string {
  const call = parameters.length === 0 ? "" : `# ${name}(${parameters.join(", ")})\n`;
  return `${call}${name}: ${type}`;
}
