import { request } from "node:http";
import type { RequestSettings } from "./parse-call.ts";
import type { Address } from "./ports.ts";

/** `status` is `undefined` if the connection broke before the response was complete. */
export type Response = { readonly status: number | undefined; readonly excerpt: string };

const bodyCharactersMax = 50_000;
const excerptCharactersMax = 300;

/** Sends a request on a new connection, and reads the whole response. It follows no redirect. */
export function send(
  address: Address,
  { method, path, headers, body }: RequestSettings,
): Promise<Response> {
  const type = /^\s*[[{]/.test(body) ? "application/json" : "application/x-www-form-urlencoded";
  const all = {
    // The port differs between runs, and must not reach the database through a URL that the application builds.
    host: "localhost",
    ...(body === ""
      ? {}
      : { "content-type": type, "content-length": String(Buffer.byteLength(body)) }),
    ...Object.fromEntries(headers),
  };
  return new Promise((resolve) => {
    const broken = (error: Error) => resolve({ status: undefined, excerpt: error.message });
    const sent = request({ ...address, method, path, headers: all, agent: false }, (response) => {
      let text = "";
      response.setEncoding("utf8").on("error", broken);
      response.on("data", (more: string) => {
        if (text.length < bodyCharactersMax) text += more;
      });
      response.on("end", () =>
        resolve({
          status: response.statusCode,
          excerpt: excerptOf(text),
        }),
      );
    });
    sent.on("error", broken).end(body);
  });
}

/** Returns the start of a body on one line. Of an HTML error page, it keeps only the text. */
function excerptOf(body: string): string {
  const markup = /<(style|script)\b[\s\S]*?(?:<\/\1>|$)|<[^<>]*>/gi;
  const text = /^\s*</.test(body) ? body.slice(0, bodyCharactersMax).replace(markup, " ") : body;
  return text
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim()
    .slice(0, excerptCharactersMax);
}
