// Recognizes the credentials in a request, by their place and their form.

import querystring from "node:querystring";
import type { HeaderList } from "../applications/parse-call.ts";
import { omitOperation } from "./operation.ts";
import { readFields } from "./request-fields.ts";

/** The headers whose values describe the message or the client, and never the user. */
const publicHeaderPattern = /^(?:host|origin|user-agent|(?:accept|content|transfer|sec)\b.*)$/;

/** A part of a name or a path, such as `oauth2` or `userName`. A long word with any other part counts as random. */
const namePartPattern = /^(?!.{24})(?:(?:[A-Z]*|[a-z]*(?:[A-Z][a-z]+)*)\d?|\d{1,3})$/;

/** The name of a procedure, which may be longer, such as `findPasswordResetRequestByID`. */
const procedurePattern = /^[a-z]{2,15}(?:[A-Z][a-z]{1,14})+(?:[A-Z]{2,4})?$/;

/** A word in a path or a parameter's name that announces a credential. */
const credentialPattern =
  /token|key|secret|pass|code|sig(?:nature)?\b|auth\b|otp|session|reset|verif|confirm|invit|activat|magic|unsubscribe|share/i;

/** A segment that is no word, and so is a token if the path has announced one. */
const nonWordPattern = /^(?=.*[A-Z\d]).{6,}$|^[a-z]{16,}$/;

/** The name of a field that holds a credential. In a body, `key` or `session` alone is more often data. */
const credentialFieldPattern =
  /token|secret|passw|passphrase|pwd|otp|credential|(?:api|access|private|signing|encryption).?key|(?:recovery|backup).?code|(?:^|[\W_])(?:code|pin|pass|pw)\W*$/i;

const urlPasswordPattern = /:\/\/[^\s/:@]*:([^\s/@]+)@/g;

export type SecretSource = {
  readonly headers: HeaderList;
  readonly path: string;
  readonly shownRoute: string;
  readonly body?: string | Buffer;
};

/** Returns the credentials in a request's headers, URL and body. */
export function findSecrets(request: SecretSource): readonly string[] {
  const fields = readFields(request.body);
  const urlPasswords = fields.flatMap(([, value]) =>
    [...value.matchAll(urlPasswordPattern)].map(
      ([, password = ""]) => ["password", password] as const,
    ),
  );
  const credentials = [...fields, ...urlPasswords].filter(
    // The password "password" would hide that word in every message.
    ([name, value]) => credentialFieldPattern.test(name) && !name.includes(value),
  );
  return [
    ...findHeaderSecrets(request.headers),
    ...findUrlSecrets(request),
    ...credentials.map(([, value]) => value),
  ];
}

export function hasPassword(request: SecretSource): boolean {
  return readFields(request.body).some(([name]) => /passw/i.test(name));
}

export function isCredentialHeader(name: string): boolean {
  return /cookie|auth|token|session|[cx]srf/.test(name);
}

/** Returns the credentials in the headers, as sent and decoded. */
function findHeaderSecrets(headers: HeaderList): readonly string[] {
  return headers.flatMap(([name, value]) =>
    publicHeaderPattern.test(name) ? [] : splitHeader(name, value),
  );
}

/** Returns the credentials in a value such as `Bearer abc` or `a=1; b=2`. */
function splitHeader(name: string, value: string): readonly string[] {
  const basic = /^Basic (\S+)$/i.exec(value)?.[1];
  if (basic !== undefined)
    return [
      basic,
      Buffer.from(basic, "base64")
        .toString()
        .replace(/^[^:]*:(?=.)|:$/, ""),
    ];
  const values = value
    .split(/;\s*/)
    .map((part) => part.replace(/^(?:\w+ |[^=]+=(?!=|$))/, ""))
    .flatMap((part) => [part, querystring.unescape(part)]);
  // A signed cookie joins its value and the signature, as in `s:value.signature`.
  return name === "cookie" ? values.flatMap((each) => [each, ...each.split(/[.:|]|--/)]) : values;
}

/** Returns the tokens in a request's path and query, as sent and decoded. */
function findUrlSecrets({ path, shownRoute }: Pick<SecretSource, "path" | "shownRoute">): string[] {
  const tokens: string[] = [];
  replaceUrlTokens(path, (token) => String(tokens.push(token)));
  // The route also shows which plain words are data.
  const segments = path.replace(/\?.*/s, "").split("/");
  const words = omitOperation(shownRoute)
    .split("/")
    .flatMap((segment, index, all) =>
      segment.startsWith(":id") && credentialPattern.test(all[index - 1] ?? "")
        ? (segments[index]?.slice(0, ":id".length - segment.length || undefined) ?? [])
        : [],
    );
  return [...tokens, ...words]
    .filter((token) => !shownRoute.split("/").includes(token))
    .flatMap((token) => [token, querystring.unescape(token)]);
}

/** Replaces each segment of a path, and each value of its query, that may be a token. */
export function replaceUrlTokens(url: string, replace: (token: string) => string): string {
  const [, path = "", query = ""] = /^([^?#]*)(.*)$/s.exec(url) ?? [];
  const isLongToken = (value: string) =>
    value.length >= 16 && isRandom(querystring.unescape(value));
  const newPath = path.replace(/(?<=\/)[^/]+/g, (segment, index: number) => {
    const isAnnounced = credentialPattern.test(path.slice(0, index));
    const isToken = isLongToken(segment) || (isAnnounced && nonWordPattern.test(segment));
    return isToken ? replace(segment) : segment;
  });
  const newQuery = query.replace(/([^?#&=]*=)?([^?#&]+)/g, (all, name = "", value: string) =>
    isLongToken(value) || credentialPattern.test(name) ? `${name}${replace(value)}` : all,
  );
  return `${newPath}${newQuery}`;
}

/** Returns whether a long word is neither a fraction nor made of names. */
export function isRandom(word: string): boolean {
  const isFraction = /^-?\d+\.\d+$/.test(word);
  const isName = (part: string) => namePartPattern.test(part) || procedurePattern.test(part);
  return !isFraction && !word.split(/[\W_]/).every(isName);
}
