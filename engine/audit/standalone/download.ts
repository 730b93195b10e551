import { type Backoff, sleep } from "./backoff.ts";
import type { Bytes } from "./bytes.ts";

/** A host that sends nothing for this long has not answered. A steady download may take any time. */
const silenceSecondsMax = 60;
/** The pauses before each further attempt, unless the host names one in `Retry-After`. */
const pausesInSeconds = [0.25, 1, 2];
/** A longer `Retry-After` is shortened to this. */
const pauseSecondsMax = 30;
/** The answers of a host that is busy or briefly down. HTTP 429 has its own pauses, in `backoff.ts`. */
const temporaryStatuses = [408, 500, 502, 503, 504];

/** The `Content-Encoding` with which some hosts send a compressed file, by the file's extension. */
const encodings: readonly (readonly [RegExp, string])[] = [
  [/\.(?:gz|tgz|svgz)$/i, "gzip"],
  [/\.br$/i, "br"],
  [/\.zst$/i, "zstd"],
];

/** A complete response. `url` is the one after any redirects. */
export type Download = { status: number; url: string; redirected: boolean; bytes: Bytes };

/** Downloads a URL past the browser's cache, and tries again after a temporary failure. Throws if none succeeds. */
export async function download(
  url: URL,
  backoff: Backoff,
  stopped?: AbortSignal,
): Promise<Download> {
  for (const pause of pausesInSeconds) {
    const answer = await requestWithBackoff(url, backoff, stopped).catch((error: unknown) => {
      // `fetch` reports a failed connection as a TypeError.
      if (stopped?.aborted || !(error instanceof TypeError)) throw error;
      return undefined;
    });
    if (answer && !temporaryStatuses.includes(answer.status)) return answer;
    await sleep(Math.min(answer?.retryAfter ?? pause, pauseSecondsMax), stopped);
  }
  return requestWithBackoff(url, backoff, stopped);
}

/** `retryAfter` is the pause that the host asks for, in seconds. */
type Answer = Download & { retryAfter: number | undefined };

async function requestWithBackoff(
  url: URL,
  backoff: Backoff,
  stopped: AbortSignal | undefined,
): Promise<Answer> {
  for (;;) {
    await backoff.wait();
    const watch = watchForSilence(stopped);
    const answer = await requestFile(url, watch).finally(watch.stop);
    if (answer.status !== 429) {
      backoff.reset();
      return answer;
    }
    if (!backoff.pause(answer.retryAfter ?? 0)) return answer;
  }
}

type SilenceWatch = { signal: AbortSignal; restart: () => void; stop: () => void };

function watchForSilence(stopped: AbortSignal | undefined): SilenceWatch {
  const controller = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const stop = () => clearTimeout(timer);
  const restart = () => {
    stop();
    timer = setTimeout(
      () => controller.abort(new Error(`the host sent nothing for ${silenceSecondsMax} s`)),
      silenceSecondsMax * 1000,
    );
  };
  restart();
  const signal = stopped ? AbortSignal.any([stopped, controller.signal]) : controller.signal;
  return { signal, restart, stop };
}

/** Returns the pause that a header asks for, in seconds or as a date. */
function parseRetryAfter(header: string | null): number | undefined {
  if (header === null) return undefined;
  const seconds = /^\d+$/.test(header) ? Number(header) : (Date.parse(header) - Date.now()) / 1000;
  return Number.isNaN(seconds) ? undefined : Math.max(seconds, 0);
}

/** Requests the bytes of a file. `fetch` unpacks `a.csv.gz` if the host sends it with `Content-Encoding: gzip`. */
async function requestFile(url: URL, watch: SilenceWatch): Promise<Answer> {
  const response = await fetch(url, { cache: "no-store", signal: watch.signal });
  const bytes = await readChunks(iterate(response.body), watch);
  const { status, redirected, headers } = response;
  const retryAfter = parseRetryAfter(headers.get("retry-after"));
  const answer = { status, url: response.url, redirected, bytes, retryAfter };
  const [, encoding] = encodings.find(([name]) => name.test(new URL(response.url).pathname)) ?? [];
  const isDecoded = response.ok && headers.get("content-encoding") === encoding;
  // If the result is still in gzip format, the host had compressed the file once more.
  if (!isDecoded || (encoding === "gzip" && bytes[0] === 0x1f && bytes[1] === 0x8b)) return answer;
  if (globalThis.process?.versions?.node === undefined)
    throw new Error("the browser unpacks this file; check it with audit.mjs in Node");
  const { get } = await (response.url.startsWith("https:")
    ? import("node:https")
    : import("node:http"));
  const options = { headers: { "accept-encoding": encoding }, signal: watch.signal };
  const raw = await new Promise<import("node:http").IncomingMessage>((resolve, reject) =>
    get(response.url, options, resolve).on("error", reject),
  );
  const encoded = await readChunks(raw, watch);
  if (raw.statusCode === 429)
    return {
      ...answer,
      status: 429,
      retryAfter: parseRetryAfter(raw.headers["retry-after"] ?? null),
    };
  if (raw.statusCode !== 200) throw new TypeError(`the server returned HTTP ${raw.statusCode}`);
  return { ...answer, bytes: encoded };
}

/** Safari's streams are not iterable. */
async function* iterate(stream: ReadableStream<Bytes> | null): AsyncIterable<Bytes> {
  const reader = stream?.getReader();
  for (let next = await reader?.read(); next?.done === false; next = await reader?.read())
    yield next.value;
}

async function readChunks(source: AsyncIterable<Bytes>, watch: SilenceWatch): Promise<Bytes> {
  const chunks: Bytes[] = [];
  watch.restart();
  for await (const chunk of source) {
    chunks.push(chunk);
    watch.restart();
  }
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let end = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, end);
    end += chunk.length;
  }
  return bytes;
}
