import type { PackageReference } from "@receipts/formats/solver/reference.ts";

/** Returns the path of a package's page, without the language: `library/yichus/spec`. */
export function packagePath(name: string): string {
  return `library/${name.toLowerCase()}`;
}

/** Splits a comment where it has an empty line. */
export function paragraphsOf(about: string): readonly string[] {
  return about.split(/\n\s*\n/).filter((it) => it.trim() !== "");
}

/** Returns the first sentence of a comment. */
export function firstSentence(about: string): string {
  const [paragraph = ""] = paragraphsOf(about);
  return /^.*?[.:](?=\s|$)/s.exec(paragraph)?.[0].replace(/:$/, ".") ?? paragraph;
}

/** Returns the id of an entry on the page of its package. */
export function anchorOf(name: string): string {
  return name.replaceAll(" ", "-");
}

/** Returns a value with its type, below the names of its parameters where it has any. */
export function declarationOf({
  name,
  type,
  parameters,
}: PackageReference["values"][number]): string {
  const call = parameters.length === 0 ? "" : `# ${name}(${parameters.join(", ")})\n`;
  return `${call}${name}: ${type}`;
}
