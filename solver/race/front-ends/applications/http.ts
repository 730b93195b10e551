import type { IncomingMessage } from "node:http";
import { StringDecoder } from "node:string_decoder";
import { openRequest } from "./open-request.ts";
import type { RequestSettings } from "./parse-call.ts";
import type { LoopbackAddress } from "./ports.ts";

/** `status` is `undefined` if the connection broke before the response was complete. */
export type HttpResponse = { readonly status: number | undefined; readonly excerpt: string };

/** A body of bytes was recorded, and is sent with no headers but its own. */
export type HttpRequest = Omit<RequestSettings, "name" | "body"> & {
  readonly body: string | Buffer;
};

const bodyCharactersMax = 50_000;
const excerptCharactersMax = 300;

/** Sends a request on a new connection and reads the whole response. Redirects are not followed. */
export function sendRequest(address: LoopbackAddress, call: HttpRequest): Promise<HttpResponse> {
  const { method, path, headers } = call;
  const body = call.recorded?.bytes ?? call.body;
  const allHeaders = {
    // Omit the port from the Host header. It differs between runs, and could otherwise end up in the database inside a
    // URL that the application builds.
    host: "localhost",
    ...(body === "" || typeof body !== "string"
      ? {}
      : {
          "content-type": getContentType({ headers, body }),
          "content-length": String(Buffer.byteLength(body)),
        }),
    ...Object.fromEntries(headers),
  };
  return new Promise((resolve) => {
    const onBroken = (error: Error) => resolve({ status: undefined, excerpt: error.message });
    const onResponse = (response: IncomingMessage) => readResponse(response, resolve);
    openRequest(address, { method, path, headers: allHeaders }, onResponse, onBroken).end(body);
  });
}

/** Returns the `Content-Type` header of a request, or the type that its body suggests. */
export function getContentType({
  headers,
  body,
}: Pick<RequestSettings, "headers" | "body">): string {
  const declared = headers.findLast(([name]) => name === "content-type")?.[1];
  if (declared !== undefined) return declared;
  // A body that starts with `{{NAME}}` is not JSON.
  return /^\s*(?:\[|\{(?!\{))/.test(body)
    ? "application/json"
    : "application/x-www-form-urlencoded";
}

/** Calls `onEnd` when a response is complete. */
export function readResponse(
  response: IncomingMessage,
  onEnd: (response: HttpResponse) => void,
): void {
  const decoder = new StringDecoder("utf8");
  const isText = response.headers["content-encoding"] === undefined;
  let text = "";
  response.on("data", (chunk: Buffer) => {
    if (isText && text.length < bodyCharactersMax) text += decoder.write(chunk);
  });
  response.on("end", () => onEnd({ status: response.statusCode, excerpt: getExcerpt(text) }));
}

export function hasSafeMethod({ method }: Pick<HttpRequest, "method">): boolean {
  return ["GET", "HEAD", "OPTIONS"].includes(method);
}

export function formatStatus(status: number | undefined): string {
  return status === undefined ? "no response" : `HTTP ${status}`;
}

/** Returns the status of a response with the start of its body. */
export function describeResponse({ status, excerpt }: HttpResponse): string {
  return excerpt === "" ? formatStatus(status) : `${formatStatus(status)} (${excerpt})`;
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
