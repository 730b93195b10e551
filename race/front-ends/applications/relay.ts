import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { type HttpResponse, readResponse } from "./http.ts";
import { openRequest } from "./open-request.ts";
import type { HeaderList } from "./parse-call.ts";
import { reservePort, toLocalUrl } from "./ports.ts";
import type { ServerCopy } from "./server-copy.ts";

/**
 * An HTTP reverse proxy between a command and its copy of the application. It records each response, because a script
 * may exit with 0 after an error status, as `curl` does by default.
 */
export type Relay = {
  readonly url: string;
  /** Returns the requests since the last call of this function, in the order of arrival. */
  readonly takeRequests: () => readonly RelayedRequest[];
  readonly close: () => void;
};

export type RelayedRequest = {
  /** The method and the path without its query, such as `POST /cart`. */
  readonly label: string;
  response: HttpResponse;
  /** Whether the client disconnected before the response had ended. */
  isAbandoned?: boolean;
  /** The headers and the start of the body, in which a response issues credentials. */
  responseStart?: string;
};

export type RelayOptions = {
  /** A port that the caller has reserved. By default, the relay reserves one. */
  readonly port?: number | undefined;
  /** Headers that replace those of each request. */
  readonly headers?: HeaderList | undefined;
  /** Called when a request arrives while the server is not running. */
  readonly onMissingServer?: () => void;
  /** Receives each request, and decides when it and its response pass. Without it, they pass at once. */
  readonly hold?: (request: HeldRequest, server: ServerCopy) => void;
};

export type HeldRequest = {
  readonly incoming: IncomingMessage;
  readonly relayed: RelayedRequest;
  /** Passes the request on, unless that has been done. Resolves when its response has ended, or either side has disconnected. */
  readonly forward: () => Promise<void>;
  /** Lets the client see what has arrived of the response. */
  readonly flush: () => void;
  /** Lets the client see the whole response. */
  readonly release: () => void;
};

/** `toClient` runs its argument when the client may see that part of the response. */
type Exchange = Pick<HeldRequest, "incoming" | "relayed"> & {
  readonly outgoing: ServerResponse;
  readonly toClient: (send: () => unknown) => void;
};

/** How many bytes of a body `responseStart` has. A later credential is not recognized. */
const responseStartMax = 8000;

const noResponse: HttpResponse = { status: undefined, excerpt: "" };

export async function openRelay(server: ServerCopy, options: RelayOptions = {}): Promise<Relay> {
  const requests: RelayedRequest[] = [];
  // A request can wait for a lock, or for its turn, for any length of time.
  const listener = createServer({ requestTimeout: 0, noDelay: true }, (incoming, outgoing) => {
    const label = `${incoming.method} ${incoming.url?.replace(/\?.*/s, "")}`;
    const relayed = { label, response: noResponse };
    requests.push(relayed);
    const { toClient, flush, release } = createGate();
    let ended: Promise<void> | undefined;
    const exchange = { incoming, outgoing, relayed, toClient };
    const start = () => {
      ended ??= new Promise((resolve) => forward(exchange, server, options, resolve));
      return ended;
    };
    (options.hold ?? passAtOnce)({ incoming, relayed, forward: start, flush, release }, server);
  });
  const { port, release } =
    options.port === undefined ? await reservePort() : { port: options.port, release: undefined };
  await once(listener.listen(port, "127.0.0.1"), "listening");
  return {
    url: toLocalUrl(port),
    takeRequests: () => requests.splice(0),
    close: () => {
      listener.close().closeAllConnections();
      release?.();
    },
  };
}

function createGate(): Pick<Exchange, "toClient"> & Pick<HeldRequest, "flush" | "release"> {
  const held: (() => unknown)[] = [];
  let isReleased = false;
  const flush = () => {
    for (const send of held.splice(0)) send();
  };
  return {
    toClient: (send) => void (isReleased ? send() : held.push(send)),
    flush,
    release: () => {
      isReleased = true;
      flush();
    },
  };
}

function passAtOnce(request: HeldRequest): void {
  void request.forward();
  request.release();
}

/** Forwards one request. Its response is recorded before the client can see the end of it. */
function forward(
  { incoming, outgoing, relayed, toClient }: Exchange,
  server: ServerCopy,
  { headers = [], onMissingServer }: RelayOptions,
  onEnd: () => void,
): void {
  const address = server.getAddress();
  if (address === undefined) onMissingServer?.();
  if (address === undefined || incoming.destroyed) {
    outgoing.destroy();
    onEnd();
    return;
  }
  let hasEnded = false;
  const end = (response: HttpResponse) => {
    if (hasEnded) return;
    [relayed.response, hasEnded] = [response, true];
    // The server may have responded without reading the body, and the client may not read before it has sent all of it.
    incoming.unpipe().resume();
    upstream.destroy();
    onEnd();
  };
  const onBroken = ({ message }: Error) => {
    if (hasEnded) return;
    end({ status: undefined, excerpt: message });
    server.markLost();
    toClient(() => outgoing.destroy());
  };
  const onResponse = (reply: IncomingMessage) => {
    // A client may exit as soon as it has read the status.
    relayed.response = { status: reply.statusCode, excerpt: "" };
    toClient(() => writeHead(outgoing, reply));
    keepResponseStart(relayed, reply);
    readResponse(reply, allHeaders, end);
    reply.on("data", (chunk) => toClient(() => outgoing.write(chunk)));
    reply.on("end", () => toClient(() => outgoing.end()));
  };
  const { method, url: path } = incoming;
  const allHeaders = { ...incoming.headers, connection: "close", ...Object.fromEntries(headers) };
  const upstream = openRequest(
    address,
    { method, path, headers: allHeaders },
    onResponse,
    onBroken,
  );
  outgoing.on("close", () => {
    relayed.isAbandoned = !hasEnded;
    end(relayed.response);
  });
  incoming.pipe(upstream);
}

function keepResponseStart(relayed: RelayedRequest, reply: IncomingMessage): void {
  let room = responseStartMax;
  relayed.responseStart = reply.rawHeaders.join("\n");
  reply.on("data", (chunk: Buffer) => {
    if (room > 0) relayed.responseStart += chunk.toString("latin1", 0, room);
    room -= chunk.length;
  });
}

/** Passes a response's head on. While the client is still sending, closing the connection would make it lose the response. */
function writeHead(
  outgoing: ServerResponse,
  { statusCode = 502, rawHeaders }: IncomingMessage,
): void {
  const isKept = (_: string, index: number) =>
    outgoing.req.complete || rawHeaders[index - (index % 2)]?.toLowerCase() !== "connection";
  outgoing.writeHead(statusCode, rawHeaders.filter(isKept)).flushHeaders();
}
