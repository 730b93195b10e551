// MyST, mdBook and Docusaurus write some prose as a fenced block. Only its name distinguishes it from code.

/** The directives of docutils, Sphinx, sphinx-design and Jupyter Book whose content is Markdown. */
const proseDirectives = new Set(
  `admonition attention caution danger error hint important note seealso tip todo warning
  deprecated versionadded versionchanged versionremoved
  compound container epigraph figure highlights list-table only pull-quote sidebar table topic
  card div dropdown grid grid-item grid-item-card margin tab-item tab-set toggle`.split(/\s+/),
);

/** The directives that show their content as code, and the common cell languages of Quarto and R Markdown. */
const codeDirectives = new Set(
  `code code-block code-cell doctest sourcecode testcode testoutput
  bash julia ojs python r sh sql`.split(/\s+/),
);

/** Classifies a fenced block, given its source. An extension can define an `unknown` directive either way. */
export function classifyFence(block: string): "prose" | "code" | "unknown" {
  const [, info = ""] = /^(?:`+|~+)[ \t]*(.*)/.exec(block) ?? [];
  if (/^(?:admonish|mdx-code-block)(?:\s|$)/.test(info)) return "prose";
  const [, name] = /^\{([a-z][\w:-]*)\}/i.exec(info) ?? [];
  if (name === undefined || isCodeDirective(name)) return "code";
  return proseDirectives.has(name.toLowerCase()) ? "prose" : "unknown";
}

export function isCodeDirective(name: string): boolean {
  return codeDirectives.has(name.toLowerCase());
}
