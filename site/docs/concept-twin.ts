/** What the components of a concept page stand for. */
export type ConceptParts = {
  /** Returns the lines that an `<Excerpt>` shows. */
  readonly excerpt: (file: string, from: string, to: string) => string;
  /** Returns a Markdown link to a run's page. */
  readonly runLink: (run: string) => string;
  /** Returns the absolute URL of a link on the page. */
  readonly resolve: (url: string) => string;
};

/** Turns the MDX body of a concept page into plain Markdown. Throws on a component that it cannot replace. */
export function conceptMarkdown(mdx: string, parts: ConceptParts): string {
  const replace = (tag: string, name: string): string => {
    const value = (key: string) => new RegExp(` ${key}="([^"]*)"`).exec(tag)?.[1] ?? "";
    if (name === "Formerly") return "";
    if (name === "Excerpt") {
      const language = value("file").replace(/^.*\./, "");
      return `\`\`\`${language}\n${parts.excerpt(value("file"), value("from"), value("to"))}\n\`\`\`\n\n`;
    }
    if (value("run") !== "") return `${parts.runLink(value("run"))}\n\n`;
    throw new Error(`${tag.trim()} has no Markdown form. Add one in site/docs/concept-twin.ts.`);
  };
  // Odd parts are code blocks, which stay as they are.
  const pieces = mdx
    .split(/(^```[\s\S]*?^```)/m)
    .map((piece, at) =>
      at % 2 === 1
        ? piece
        : piece
            .replaceAll(/(?<=\]\()\.{1,2}\/[^)]*/g, parts.resolve)
            .replaceAll(/^<([A-Z]\w*) .*\/>\n*/gm, replace),
    );
  return pieces.join("").trim();
}
