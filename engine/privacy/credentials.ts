// Guesses whether an environment variable holds a credential. No rule recognizes all of them.

const credentialName = /auth|cookie|cred|key|pass|pin|private|pwd?|salt|secret|session|token/i;

/** Words that label a credential, and the prefixes of common API keys. */
const credentialLabel =
  /api.?key|bearer|credential|passw|private|secret|token|^(?:[prs]k|gh[a-z]|glpat|xox[a-z])[-_]/i;

/** Names, paths, dates and lists. A URL with a password or a query has further characters. */
const plainText = /^[\p{L}\p{M}\p{N} _.,:+/()'-]*$|^[\w.+-]+@[a-z-]+(?:\.[a-z]+)+$/u;

/** A word in one case or in camel case, with an optional number, or a number as long as a date. */
const ordinaryWord =
  /^(?:\p{Lu}{1,12}|\p{Ll}{0,15}(?:\p{Lu}\p{Ll}{2,15})*|[\p{Lo}\p{Lm}]+)\d{0,4}$|^\d{1,8}$/u;

/** A timestamp has this many characters outside ordinary words: `01T00` and `00Z`. */
const irregularCharactersMax = 8;

const envFilePattern = /\.env$|(?:^|\/)\.env\.(?!(?:example|sample|template)$)[^/]+$/;

/** A shorter value can occur in an output by chance. */
export const secretLengthMin = 8;

/** A shorter secret can be a word of a command by chance. */
const pinLengthMin = 4;

/** A name that ends like this holds the credential itself, unlike `AUTH_PORT` or `TOKEN_FILE`. */
const secretName =
  /(?:key|(?<![a-z])(?:pass|pin|pwd?)|pass(?:phrase|w(?:or)?d)|salt|secret|token)$/i;

const assignment = /^[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*=[ \t]*(?:(["'])(.*?)\2|(\S*))/gm;

export function isEnvFile(name: string): boolean {
  return envFilePattern.test(name);
}

export function hasCredentialName(name: string): boolean {
  return credentialName.test(name);
}

/** Returns whether a variable is named like a credential, or its value is more than words and numbers. */
export function suggestsCredential(name: string, value: string): boolean {
  if (hasCredentialName(name) || credentialLabel.test(value) || !plainText.test(value)) return true;
  return isIrregular(value);
}

/** Returns whether one of the texts has a secret. A short one counts only as a word of its own. */
export function containsSecret(texts: readonly string[], value: string): boolean {
  if (value.length >= secretLengthMin) return texts.some((text) => text.includes(value));
  return (
    value.length >= pinLengthMin && texts.some((text) => text.split(/[\s"'=:;&@]+/).includes(value))
  );
}

/** Lists the values in a `.env` file that are plausibly secrets, with their variables. Such a file also has ordinary settings. */
export function listEnvSecrets(text: string): readonly (readonly [name: string, value: string])[] {
  const variables = [...text.matchAll(assignment)].map(
    ([, name = "", , quoted, bare]) => [name, quoted ?? bare ?? ""] as const,
  );
  const settings = variables.filter(([name]) => !secretName.test(name)).map(([, value]) => value);
  // `SORT_KEY=salary` is no secret, and neither is a password that is also the user's name.
  const isOrdinary = (name: string, value: string) =>
    /^(?:true|false|none|null)$/i.test(value) ||
    settings.includes(value) ||
    (/key$/i.test(name) && /^[a-z_]+$/.test(value));
  return variables.flatMap(([name, value]) => {
    const password = /:\/\/([^/:@]*):(?!\1@)([^/@]+)@/.exec(value)?.[2];
    if (password !== undefined) return [[name, password] as const];
    const isPlausible =
      (/\d/.test(value) && isIrregular(value)) ||
      (secretName.test(name) && !isOrdinary(name, value));
    return isPlausible ? [[name, value] as const] : [];
  });
}

function isIrregular(value: string): boolean {
  const irregular = value.split(/[^\p{L}\p{N}]+/u).filter((word) => !ordinaryWord.test(word));
  return irregular.join("").length > irregularCharactersMax;
}

export function isSecret({ value }: { readonly value?: string | undefined }): boolean {
  return value === undefined;
}

/** Returns whether a variable is a secret, and not merely a setting that is too long to be stored. */
export function isCredential(variable: {
  readonly value?: string | undefined;
  readonly inOutputs?: string | undefined;
}): boolean {
  return isSecret(variable) && variable.inOutputs === undefined;
}
