import escapeRegExp from "escape-string-regexp";

/** A parameter of a SQL race file with its placeholder value, such as `/*stock*\/1`. */
const parameterPattern = /\/\*(\w+)\*\/(?:'[^']*'|[\w.]+)/g;

/** Lists the one-line statements of a SQL race file that have parameters. */
export function listStatementTemplates(source: string): readonly string[] {
  return source
    .split("\n")
    .filter((line) => line.endsWith(";") && line.search(parameterPattern) >= 0)
    .map((line) => line.slice(0, -1));
}

/**
 * Shows a recorded statement with its parameters' names, as in `stock = :stock - 1`, where PostgreSQL received
 * `stock = 1 - 1`. A statement that matches no template is returned as it is.
 */
export function showParameters(text: string, templates: readonly string[]): string {
  const template = templates.find((candidate) => toPattern(candidate).test(text));
  return template === undefined ? text : nameParameters(template);
}

/** Replaces each parameter of a SQL race file, and its placeholder value, with `:NAME`. */
export function nameParameters(source: string): string {
  return source.replaceAll(parameterPattern, ":$1");
}

function toPattern(template: string): RegExp {
  const fixedParts = template
    .split(parameterPattern)
    .filter((_, index) => index % 2 === 0)
    .map(escapeRegExp);
  return new RegExp(`^${fixedParts.join("\\S+")}$`);
}
