/** Writes a value as an author would in an attribute, such as `{ clients: 100, "in %": "low" }`. */
export function formatLiteral(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  const properties = Object.entries(value).map(
    ([key, each]) =>
      `${/^[a-z_]\w*$/i.test(key) ? key : JSON.stringify(key)}: ${formatLiteral(each)}`,
  );
  return `{ ${properties.join(", ")} }`;
}
