// Reads the two things in a response that a verdict needs apart from the status: GraphQL errors and credentials.

import type { IncomingHttpHeaders } from "node:http";
import { maskVaryingWords } from "../../drivers/call-failures.ts";
import type { Reply, Token } from "../../drivers/serial-options.ts";

type Field = readonly [name: string, value: string];

const tokenPattern = /^(?![\d:.TZ+-]+$)[\w.~+/=%:|-]{16,}$/;

const webTokenPattern = /^eyJ[\w-]+\.[\w-]*\./;

/** The names of values that may be new in every response, and grant no access. */
const harmlessNamePattern =
  /(?<!^s|[._-]s|sess(?:ion)?[_-]?)id$|trace|etag|cursor|[cx]srf|flash|messages/i;

/** `sent` has the headers of the request. A cookie or header that it already had is renewed, and no new credential. */
export function readResponseContent(
  body: string,
  headers: IncomingHttpHeaders,
  sent: Readonly<Record<string, unknown>>,
): Pick<Reply, "errors" | "tokens"> {
  const { document, fields } = parseBody(body);
  const sentNames = [
    ...Object.keys(sent),
    ...String(sent["cookie"])
      .split(";")
      .map((pair) => toCookie(pair)[0]),
  ];
  const headerFields = [
    ...(headers["set-cookie"] ?? []).map(toCookie),
    ...Object.keys(headers)
      .filter((name) => /^location$|token|authorization/.test(name))
      .map((name): Field => [name, String(headers[name])]),
  ].filter(([name]) => !sentNames.includes(name));
  const errors = new Set([document].flat().flatMap(listGraphqlErrors));
  return {
    errors: errors.size === 0 ? undefined : [...errors].sort().join(", "),
    tokens: [...fields, ...headerFields].flatMap(listTokens),
  };
}

/** Returns the strings in a body of JSON, of form fields, or of one word. */
function parseBody(body: string): {
  readonly document?: unknown;
  readonly fields: readonly Field[];
} {
  const fields: Field[] = [];
  try {
    const document: unknown = JSON.parse(body, (name, value: unknown) => {
      if (typeof value === "string") fields.push([name || "body", value]);
      return value;
    });
    return { document, fields };
  } catch {
    return {
      fields: /^\w+=[^\s=]\S*$/.test(body)
        ? [...new URLSearchParams(body)]
        : [["body", body.trim()]],
    };
  }
}

function toCookie(text: string): Field {
  const [, name = "", value = ""] = /^\s*([^=]*)="?([^;"]*)/.exec(text) ?? [];
  return [name, value];
}

/** The GraphQL specification allows only three keys in a response, and requires a message in each error. */
function listGraphqlErrors(document: unknown): readonly string[] {
  const { errors, data: _, extensions: __, ...others } = Object(document);
  if (!Array.isArray(errors) || Object.keys(others).length > 0) return [];
  return errors.flatMap((error) => {
    if (typeof error?.message !== "string") return [];
    const code: unknown = error.extensions?.code;
    // Apollo Server gives this code to every exception that has none, including deliberate ones.
    const isSpecific = typeof code === "string" && code !== "INTERNAL_SERVER_ERROR";
    return isSpecific ? code : maskVaryingWords(error.message);
  });
}

function listTokens([name, text]: Field): readonly Token[] {
  if (name === "location" || /^[\w+.-]+:\/\/|^\/.*\?/.test(text)) {
    const parameters = text.matchAll(/[?#&](code|\w*token)=([^&#]+)/g);
    return [...parameters].flatMap(([, key = "", value = ""]) => listTokens([key, value]));
  }
  const value = text.replace(/^Bearer /, "");
  if (!tokenPattern.test(value) || harmlessNamePattern.test(name)) return [];
  return [
    {
      name,
      value,
      isDeclared:
        /(?:access|refresh|auth|session).?token$/i.test(name) || webTokenPattern.test(value),
    },
  ];
}
