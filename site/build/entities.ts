const namedEntities: Readonly<Record<string, string>> = { lt: "<", gt: ">", quot: '"', amp: "&" };

/** Decodes numeric character references, and the few named ones that the built pages use. */
export function decodeEntities(text: string): string {
  return text.replaceAll(/&(?:#(x[0-9a-f]+|\d+)|(\w+));/gi, (entity, code?: string, name = "") =>
    code === undefined ? (namedEntities[name] ?? entity) : String.fromCodePoint(Number(`0${code}`)),
  );
}
