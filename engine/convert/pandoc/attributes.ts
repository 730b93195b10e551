/** The attributes of an HTML tag, a `:::` line, a code block, or Pandoc's `{#id .class key=value}`. */
type Attributes = {
  /** Includes bare words, as in `::: notes` and `<p hidden>`. */
  readonly classes: readonly string[];
  readonly values: Readonly<Record<string, string>>;
};

const attribute = /(#?[\w.-][\w.:-]*)(?:\s*=\s*(?:"((?:\\"|[^"])*)"|'([^']*)'|([^\s,}>]+)))?/g;

const hidingClasses = ["hidden", "notes", "d-none", "invisible", "visually-hidden", "sr-only"];

export function parseAttributes(markup: string): Attributes {
  const classes: string[] = [];
  const values: Record<string, string> = {};
  for (const [, name = "", double, single, bare] of markup.matchAll(attribute)) {
    const value = double?.replaceAll('\\"', '"') ?? single ?? bare;
    const key = name.toLowerCase();
    if (value === undefined) classes.push(...key.split(".").filter(Boolean));
    else if (key === "class") classes.push(...value.split(/\s+/));
    else values[key] = value;
  }
  return { classes, values };
}

/** Returns whether the attributes in some markup may hide its content on an HTML page. */
export function isHidden(markup: string): boolean {
  const { classes, values } = parseAttributes(markup);
  const conditions = Object.entries(values)
    .filter(([key]) => /^(?:when|unless)-/.test(key))
    .map(([key, value]) => `${key}=${value}`)
    .join(" ");
  return (
    classes.some((name) => hidingClasses.includes(name)) ||
    // Any condition hides, except the two that mean "in HTML".
    (classes.includes("content-visible") && conditions !== "when-format=html") ||
    (classes.includes("content-hidden") && conditions !== "unless-format=html") ||
    "hidden" in values ||
    values["visibility"] === "hidden" ||
    /display\s*:\s*none|visibility\s*:\s*hidden/i.test(values["style"] ?? "")
  );
}
