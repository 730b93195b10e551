// Locates the values in a request's URL and body, so that some can be replaced while every other byte stays.

import querystring from "node:querystring";
import type { ScannedRequest } from "./choose-races.ts";
import { omitOperation } from "./operation.ts";

export type RequestValue = {
  /** The name of its field, or the preceding segment of the path. */
  readonly name: string;
  readonly value: string;
  readonly place: "segment" | "query" | "body";
  /** Its offset and its length in the path or the body, in bytes. */
  readonly start: number;
  readonly length: number;
  readonly syntax: keyof typeof codecs;
};

type Source = Pick<ScannedRequest, "path" | "body" | "shownRoute">;

const codecs = {
  url: { decode: querystring.unescape, encode: encodeURIComponent },
  json: { decode: String, encode: (value: string) => JSON.stringify(value).slice(1, -1) },
  text: { decode: String, encode: String },
};

/** A member of JSON or an argument of GraphQL, with a string, a number or a flat list. It may be inside another string. */
const memberPattern =
  /\b(\w{1,100})\\?"?\s*:\s*(?=(\\?"[^"\\]{1,8000}\\?"|\d+(?![\w.])|\[[^[\]{}]{1,8000}\]))/dg;
const scalarPattern = /"([^"\\]+)\\?"|\d+(?:\.\d+)?/dg;
const parameterPattern = /(?:^|[?&])([\w%.[\]-]{1,100})=([^&]+)/dg;
const partPattern = /name="([\w[\]-]{1,100})"\r\n\r\n([^\r]+)/dg;

/** Lists the ids in the path, and the named values in the query and the body. */
export function listRequestValues(request: Source): readonly RequestValue[] {
  const { path } = request;
  const body = toBytes(request.body);
  const queryStart = path.replace(/\?.*/s, "").length;
  const members = match(body, memberPattern, "body", "json").flatMap((member) =>
    [...body.slice(member.start, member.start + member.length).matchAll(scalarPattern)].map(
      ({ 0: number, 1: text, index }) => ({
        ...member,
        ...locate(text ?? number, member.start + index + (text === undefined ? 0 : 1), "json"),
      }),
    ),
  );
  return [
    ...listSegments(request),
    ...match(path, parameterPattern, "query", "url").filter(({ start }) => start > queryStart),
    ...(/^[\w%.[\]-]+=/.test(body)
      ? match(body, parameterPattern, "body", "url")
      : [...members, ...match(body, partPattern, "body", "text")]),
  ];
}

/** Returns the path and the body with new values. Of two values that start at the same byte, the first is replaced. */
export function replaceRequestValues(
  request: Source,
  replacements: ReadonlyMap<RequestValue, string>,
): { readonly path: string; readonly body: Buffer } {
  const replace = (text: string, isBody: boolean) =>
    [...replacements]
      .filter(([{ place }]) => (place === "body") === isBody)
      .sort(([one], [other]) => other.start - one.start)
      .filter(([{ start }], index, all) => start !== all[index - 1]?.[0].start)
      .reduce(
        (result, [{ start, length, syntax }, value]) =>
          result.slice(0, start) +
          toBytes(codecs[syntax].encode(value)) +
          result.slice(start + length),
        text,
      );
  return {
    path: replace(request.path, false),
    body: Buffer.from(replace(toBytes(request.body), true), "latin1"),
  };
}

/** Lists each segment that the route prints as `:id`, and the number that starts one such as `14-first-post`. */
function listSegments({ path, shownRoute }: Source): readonly RequestValue[] {
  const pattern = omitOperation(shownRoute).split("/");
  const segments = path.replace(/\?.*/s, "").split("/");
  return segments.flatMap((segment, index) => {
    const shown = pattern[index] ?? "";
    if (!shown.startsWith(":id")) return [];
    const id = segment.slice(0, ":id".length - shown.length || undefined);
    const start = segments.slice(0, index).join("/").length + 1;
    return [id, ...(/^\d+(?=-)/.exec(id) ?? [])].map((text) => ({
      name: segments[index - 1] ?? "",
      place: "segment" as const,
      ...locate(text, start, "url"),
    }));
  });
}

function match(
  text: string,
  pattern: RegExp,
  place: RequestValue["place"],
  syntax: RequestValue["syntax"],
): readonly RequestValue[] {
  return [...text.matchAll(pattern)].map(({ 1: name = "", 2: bytes = "", indices }) => ({
    // Of `item[order_id]`, only `order_id` names the value.
    name: querystring.unescape(name).replace(/^.*\[(\w+)\].*$/, "$1"),
    place,
    ...locate(bytes, indices?.[2]?.[0] ?? 0, syntax),
  }));
}

function locate(bytes: string, start: number, syntax: RequestValue["syntax"]) {
  const value = codecs[syntax].decode(Buffer.from(bytes, "latin1").toString());
  return { value, start, length: bytes.length, syntax };
}

/** Returns a string with one character for each byte, because a body may be binary. */
function toBytes(content: string | Buffer): string {
  return Buffer.from(content).toString("latin1");
}
