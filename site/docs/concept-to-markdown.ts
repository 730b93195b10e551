import { digestLinePattern } from "./translation-status.ts";

/**
 * The functions that supply Markdown replacements for the MDX components on a concept page, which is a design note in
 * the documentation.
 */
export type ConceptResolvers = {
  /** Returns the lines that an `<Excerpt>` shows. */
  readonly excerpt: (file: string, from: string, to: string) => string;
  /** Returns the text that a `<Figure>` shows. */
  readonly figure: (run: string, at: string, isCount: boolean) => string;
  /** The texts of a notebook's inline values, in order. */
  readonly inlineValues?: readonly string[];
  /** Returns a Markdown link to a run's page. */
  readonly runLink: (run: string) => string;
  /** A Markdown link to the HTML page, which stands for the rendering of an example. */
  readonly renderingLink: string;
  /** Returns the absolute URL of a link on the page. */
  readonly resolve: (url: string) => string;
};

/** A cell's fence and options. */
const cellOpening = /^```\{(\w+)\}\n(?:(?:#|\/\/|--)\|.*\n)*/;
const inlineValue = /(?<!`` )`\{(?:psql|python|js|ts|sh|bash)\} [^`]+`/g;

/** Turns the MDX body of a concept page into plain Markdown. Throws on a component that it cannot replace. */
export function conceptToMarkdown(mdx: string, resolvers: ConceptResolvers): string {
  const replaceComponent = (tag: string, name: string): string => {
    const getAttribute = (key: string) => new RegExp(` ${key}="([^"]*)"`).exec(tag)?.[1] ?? "";
    if (name === "Figure")
      return resolvers.figure(
        getAttribute("run"),
        getAttribute("at"),
        getAttribute("kind") === "count",
      );
    if (name === "Excerpt") {
      const language = getAttribute("file").replace(/^.*\./, "");
      return `\`\`\`${language}\n${resolvers.excerpt(getAttribute("file"), getAttribute("from"), getAttribute("to"))}\n\`\`\`\n\n`;
    }
    if (getAttribute("run") !== "") return `${resolvers.runLink(getAttribute("run"))}\n\n`;
    throw new Error(
      `${tag.trim()} has no Markdown form. Add one in site/docs/concept-to-markdown.ts.`,
    );
  };
  const convertCode = (block: string) => {
    const plain = block.replace(/^```mdx example\n/, "```mdx\n").replace(cellOpening, "```$1\n");
    const showsMore = plain !== block && !/\| output: false/.test(block);
    return showsMore ? `${plain}\n\n${resolvers.renderingLink}` : plain;
  };
  const values = [...(resolvers.inlineValues ?? [])];
  // The pieces at odd indices are code blocks.
  const pieces = mdx
    .replace(digestLinePattern, "")
    .split(/(^```[\s\S]*?^```)/m)
    .map((piece, index) =>
      index % 2 === 1
        ? convertCode(piece)
        : piece
            .replaceAll(/^<\/?Fold\b.*>$\n*/gm, "")
            .replaceAll(/(?<=\]\()\.{1,2}\/[^)]*/g, resolvers.resolve)
            .replaceAll(inlineValue, (code) => values.shift() ?? code)
            .replaceAll(/<(Figure) [^>]*\/>/g, replaceComponent)
            .replaceAll(/^<([A-Z]\w*) .*\/>\n*/gm, replaceComponent),
    );
  return pieces.join("").trim();
}
