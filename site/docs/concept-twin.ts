/** Functions that provide the replacements for a concept page's components. */
export type ConceptResolvers = {
  /** Returns the lines that an `<Excerpt>` shows. */
  readonly excerpt: (file: string, from: string, to: string) => string;
  /** Returns a Markdown link to a run's page. */
  readonly runLink: (run: string) => string;
  /** Returns the absolute URL of a link on the page. */
  readonly resolve: (url: string) => string;
};

/** Turns the MDX body of a concept page into plain Markdown. Throws on a component that it cannot replace. */
export function conceptToMarkdown(mdx: string, resolvers: ConceptResolvers): string {
  const replace = (tag: string, name: string): string => {
    const value = (key: string) => new RegExp(` ${key}="([^"]*)"`).exec(tag)?.[1] ?? "";
    if (name === "Formerly") return "";
    if (name === "Excerpt") {
      const language = value("file").replace(/^.*\./, "");
      return `\`\`\`${language}\n${resolvers.excerpt(value("file"), value("from"), value("to"))}\n\`\`\`\n\n`;
    }
    if (value("run") !== "") return `${resolvers.runLink(value("run"))}\n\n`;
    throw new Error(`${tag.trim()} has no Markdown form. Add one in site/docs/concept-twin.ts.`);
  };
  // Odd parts are code blocks, which stay as they are.
  const pieces = mdx
    .split(/(^```[\s\S]*?^```)/m)
    .map((piece, index) =>
      index % 2 === 1
        ? piece
        : piece
            .replaceAll(/(?<=\]\()\.{1,2}\/[^)]*/g, resolvers.resolve)
            .replaceAll(/^<([A-Z]\w*) .*\/>\n*/gm, replace),
    );
  return pieces.join("").trim();
}
