import type { IncomingMessage } from "node:http";
import zlib from "node:zlib";
import type { Reply } from "../../drivers/reply.ts";
import { openRequest } from "./open-request.ts";
import type { RequestSettings } from "./parse-call.ts";
import type { LoopbackAddress } from "./ports.ts";
import { readResponseContent } from "./response-content.ts";

/** `status` is `undefined` if the connection broke before the response was complete, or if `isTooLarge`. */
export type HttpResponse = Omit<Reply, "status"> & {
  readonly status: number | undefined;
  readonly excerpt: string;
  readonly isTooLarge?: boolean;
};

/** A body of bytes was recorded, and is sent with no headers but its own. */
export type HttpRequest = Omit<RequestSettings, "name" | "body"> & {
  readonly body: string | Buffer;
};

/** A larger body of JSON fails its request, because it may have GraphQL errors. Of any other, only the start is read. */
const bodyBytesMax = 64 * 2 ** 20;
const bodyCharactersMax = 50_000;
const excerptCharactersMax = 300;

const tooLargeResponse: HttpResponse = {
  status: undefined,
  excerpt: `its response has more than ${bodyBytesMax / 2 ** 20} MiB of JSON, which cannot be checked for errors. Request less data`,
  isTooLarge: true,
};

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
    const onResponse = (response: IncomingMessage) => readResponse(response, allHeaders, resolve);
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

/** Calls `onEnd` when a response is complete. `sentHeaders` are those of its request. */
export function readResponse(
  response: IncomingMessage,
  sentHeaders: Readonly<Record<string, unknown>>,
  onEnd: (response: HttpResponse) => void,
): void {
  const { statusCode: status, headers } = response;
  const chunks: Buffer[] = [];
  let size = 0;
  response.on("data", (chunk: Buffer) => {
    if (size < bodyBytesMax) chunks.push(chunk);
    size += chunk.length;
  });
  response.on("end", () => {
    const decoded = decodeBody(Buffer.concat(chunks), headers["content-encoding"]);
    const isCut = size > bodyBytesMax || decoded === undefined;
    if (isCut && /\bjson\b/.test(headers["content-type"] ?? "")) return onEnd(tooLargeResponse);
    const body = decoded ?? "";
    const excerpt = getExcerpt(body.slice(0, bodyCharactersMax));
    onEnd({
      status,
      excerpt,
      location: headers.location,
      ...readResponseContent(body, headers, sentHeaders),
    });
  });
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

/** Returns a body as text: "" if it cannot be decompressed, and `undefined` if it would become too large. */
function decodeBody(bytes: Buffer, encoding = "identity"): string | undefined {
  // GraphQL Yoga sends its event streams with the encoding "none".
  if (!/gzip|deflate|br|zstd/i.test(encoding)) return bytes.toString();
  const decompress =
    { br: zlib.brotliDecompressSync, zstd: zlib.zstdDecompressSync }[encoding] ?? zlib.unzipSync;
  try {
    return decompress(bytes, { maxOutputLength: bodyBytesMax }).toString();
  } catch (error) {
    return error instanceof RangeError ? undefined : "";
  }
}

/** Returns the start of a body on one line. Strips the markup from an HTML error page. */
function getExcerpt(body: string): string {
  const markup = /<(style|script)\b[\s\S]*?(?:<\/\1>|$)|<[^<>]*>/gi;
  const text = /^\s*</.test(body) ? body.replace(markup, " ") : body;
  return text
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim()
    .slice(0, excerptCharactersMax);
}
