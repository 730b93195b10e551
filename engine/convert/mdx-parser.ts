import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { inRoot } from "../project.ts";

type Satteri = { readonly mdxToMdast: (text: string, options: object) => unknown };

type MdxError = { readonly line: number; readonly reason: string };

/** Returns the first error that the site's own MDX parser finds in a post. Finds none if that parser is not installed. */
export async function findMdxError(mdx: string): Promise<MdxError | undefined> {
  const satteri = await loadParser();
  try {
    // The converter has escaped every dollar sign that is no part of a formula.
    satteri?.mdxToMdast(mdx, { features: { math: true } });
    return undefined;
  } catch (error) {
    // "7:1: Unexpected closing tag (mdx-jsx:unexpected-character)" gives 7 and "Unexpected closing tag".
    const [, line = "1", reason = ""] =
      /^(?:(\d+):\d+: )?(.*?)(?: \([\w-]+:[\w-]+\))?$/s.exec(getErrorMessage(error)) ?? [];
    return { line: Number(line), reason };
  }
}

async function loadParser(): Promise<Satteri | undefined> {
  try {
    const file = createRequire(inRoot("package.json")).resolve("satteri");
    return await import(pathToFileURL(file).href);
  } catch {
    return undefined;
  }
}
