// Reads what a verdict needs from a response apart from the status: errors, structure and credentials.

import type { IncomingHttpHeaders } from "node:http";
import querystring from "node:querystring";
import { readStructure } from "../../common/response-structure.ts";
import { maskVaryingWords } from "../../drivers/call-failures.ts";
import type { Reply, Token } from "../../drivers/reply.ts";

type Field = readonly [name: string, value: string];

const tokenPattern = /^[\w.~+/=%:|-]{6,}$/;

const embeddedTokenPattern = /[\w-]{16,}/g;

/** A date, a time, a Unix time, a decimal number or a duration. */
const measurePattern = /^(?:(?!\d{6,9}$)[\d:.TZ+-]+|[\d.]+[mnu]?s)$/;

/** Comments, scripts and styles, or a tag with the text after it. */
const markupPattern =
  /<!--[\s\S]*?(?:-->|$)|<(script|style)\b[\s\S]*?(?:<\/\1>|$)|<\/?([\w:-]+)(?![\w:-])([^<>]*)>([^<]*)/gi;

/** The hidden fields in which OAuth and SAML post a credential. Others protect the form itself. */
const postedNamePattern = /^(?:code|(?:access|id)_token|SAMLResponse)$/;

const webTokenPattern = /^eyJ[\w-]+\.[\w-]*\./;

/** The names of values that may be new in every response, and grant no access. */
const harmlessNamePattern =
  /(?:req(?:uest)?|correlation|span)[_-]?id$|trace|etag|cursor|[cx]srf|flash|messages/i;

/** The headers in which an application, and not its server, tells the outcome of a request. */
const outcomeHeaderPattern = /^(?:h?x-|retry-after$|warning$)/;

/** `sent` has the headers of the request. A cookie or header that it already had is renewed, and no new credential. */
export function readResponseContent(
  body: string,
  headers: IncomingHttpHeaders,
  sent: Readonly<Record<string, unknown>>,
): Pick<Reply, "errors" | "structure" | "tokens"> {
  const type = headers["content-type"];
  const texts = type?.startsWith("text/event-stream") ? listEventData(body) : [body];
  const parts = texts.map((text) => parseBody(text, type));
  const sentNames = [
    ...Object.keys(sent),
    ...String(sent["cookie"])
      .split(";")
      .map((pair) => toCookie(pair)[0]),
  ];
  const isNew = ([name]: Field) => !sentNames.includes(name);
  const cookies = (headers["set-cookie"] ?? []).map(toCookie).filter(isNew);
  const selectHeaders = (pattern: RegExp) =>
    Object.keys(headers)
      .filter((name) => pattern.test(name))
      .map((name): Field => [name, String(headers[name])]);
  const headerFields = [
    ...cookies,
    ...selectHeaders(/^location$|token|authorization/).filter(isNew),
  ];
  const documents = parts.map(({ document }) => document);
  const errors = new Set(
    documents.flat().flatMap((one) => [...listGraphqlErrors(one), ...listJsonRpcErrors(one)]),
  );
  return {
    errors: errors.size === 0 ? undefined : [...errors].sort().join(", "),
    structure: readStructure(
      documents.map((one, index) => (one === undefined ? texts[index] : one)),
      { header: toWordValues(selectHeaders(outcomeHeaderPattern)), cookie: toWordValues(cookies) },
    ),
    tokens: [...parts.flatMap(({ fields }) => fields), ...headerFields].flatMap(listTokens),
  };
}

/** Empties the values that have a digit, because durations, counters and ids say nothing about the outcome. */
function toWordValues(fields: readonly Field[]): Record<string, string> {
  return Object.fromEntries(
    fields.map(([name, value]) => {
      const text = querystring.unescape(value);
      return [name, /\d/.test(text) ? "" : text];
    }),
  );
}

function listEventData(stream: string): readonly string[] {
  return stream
    .split(/\r?\n\r?\n/)
    .flatMap((event) => event.match(/(?<=^data:).*/gm)?.join("\n") ?? []);
}

/** Returns the strings in a body of JSON, of form fields, of a page, or of one word. */
function parseBody(
  body: string,
  type = "",
): {
  readonly document?: unknown;
  readonly fields: readonly Field[];
} {
  const fields: Field[] = [];
  try {
    const document: unknown = JSON.parse(body, (name, value: unknown) => {
      if (typeof value === "string") fields.push([name || "body", value]);
      // A key may be the name of a member, or a part of a sentence.
      const text = typeof value === "string" && /\s/.test(value) ? value : "";
      for (const word of `${name} ${text}`.match(embeddedTokenPattern) ?? [])
        fields.push([`${word.length} characters in a text`, word]);
      return value;
    });
    return { document, fields };
  } catch {
    if (/^\s*</.test(body) || (/^text\/(?:html|plain)/.test(type) && /\S\s+\S/.test(body)))
      return { fields: listPageFields(`<body>${body}`) };
    return {
      fields: /^\w+=[^\s=]\S*$/.test(body)
        ? [...new URLSearchParams(body)]
        : [["body", body.trim()]],
    };
  }
}

/** Returns a page's links, fields and words. A word has no name, so its length and its element stand for one. */
function listPageFields(page: string): readonly Field[] {
  return [...page.matchAll(markupPattern)].flatMap(([, , tag, attributes = "", text = ""]) => {
    const pairs = attributes.matchAll(/\s(href|name|type|value)=["']?([^"'\s]*)/g);
    const {
      href,
      name = "input",
      type,
      value,
    } = Object.fromEntries([...pairs].map((pair) => pair.slice(1)));
    const fields = (text.match(/[\w-](?:[\w.~+/=%:|?&-]*[\w=-])?/g) ?? []).map(
      (word): Field => [`${word.length} characters in the element ${tag}`, word],
    );
    if (href) fields.push(["location", href.replaceAll("&amp;", "&")]);
    if (value && (type !== "hidden" || postedNamePattern.test(name))) fields.push([name, value]);
    return fields;
  });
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

function listJsonRpcErrors(document: unknown): readonly string[] {
  const { jsonrpc, error } = Object(document);
  if (jsonrpc !== "2.0" || !Number.isInteger(error?.code)) return [];
  return [`${error.code} ${maskVaryingWords(String(error.message))}`];
}

function listTokens([name, text]: Field): readonly Token[] {
  if (name === "location" || /^[\w+.-]+:\/\/|^\/.*\?/.test(text)) {
    const parameters = text.matchAll(/[?#&](code|\w*token)=([^&#]+)/g);
    return [...parameters].flatMap(([, key = "", value = ""]) => listTokens([key, value]));
  }
  const value = text.replace(/^Bearer /, "");
  if (!tokenPattern.test(value) || measurePattern.test(value) || harmlessNamePattern.test(name))
    return [];
  return [
    {
      name,
      value,
      isDeclared:
        /(?:access|refresh|auth|session).?token$/i.test(name) || webTokenPattern.test(value),
    },
  ];
}
