import { request } from "node:http";
import type { RequestSettings } from "./parse-call.ts";
import type { LoopbackAddress } from "./ports.ts";

/** `status` is `undefined` if the connection broke before the response was complete. */
export type HttpResponse = { readonly status: number | undefined; readonly excerpt: string };

const bodyCharactersMax = 50_000;
const excerptCharactersMax = 300;

/** Sends a request on a new connection and reads the whole response. Redirects are not followed. */
export function sendRequest(
  address: LoopbackAddress,
  { method, path, headers, body }: RequestSettings,
): Promise<HttpResponse> {
  const contentType = /^\s*[[{]/.test(body)
    ? "application/json"
    : "application/x-www-form-urlencoded";
  const allHeaders = {
    // Omit the port from the Host header. It differs between runs, and could otherwise end up in the database inside a
    // URL that the application builds.
    host: "localhost",
    ...(body === ""
      ? {}
      : { "content-type": contentType, "content-length": String(Buffer.byteLength(body)) }),
    ...Object.fromEntries(headers),
  };
  return new Promise((resolve) => {
    const onError = (error: Error) => resolve({ status: undefined, excerpt: error.message });
    const clientRequest = request(
      { ...address, method, path, headers: allHeaders, agent: false },
      (response) => {
        let text = "";
        response.setEncoding("utf8").on("error", onError);
        response.on("data", (chunk: string) => {
          if (text.length < bodyCharactersMax) text += chunk;
        });
        response.on("end", () =>
          resolve({
            status: response.statusCode,
            excerpt: getExcerpt(text),
          }),
        );
      },
    );
    clientRequest.on("error", onError).end(body);
  });
}

/** Returns the start of a body on one line. Strips the markup from an HTML error page. */
function getExcerpt(body: string): string {
  const markup = /<(style|script)\b[\s\S]*?(?:<\/\1>|$)|<[^<>]*>/gi;
  const text = /^\s*</.test(body) ? body.slice(0, bodyCharactersMax).replace(markup, " ") : body;
  return text
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim()
    .slice(0, excerptCharactersMax);
}
