import { once } from "node:events";
import { createServer, type IncomingMessage, request, type ServerResponse } from "node:http";
import { type HttpResponse, readResponse } from "./http.ts";
import type { HeaderList } from "./parse-call.ts";
import { reservePort } from "./ports.ts";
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
};

export type RelayOptions = {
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
  /** Passes the request on, unless that has been done. Resolves when its response has ended or broken. */
  readonly forward: () => Promise<void>;
  /** Lets the client see the response. */
  readonly release: () => void;
};

/** `released` resolves when the client may see the response. */
type Exchange = Pick<HeldRequest, "incoming" | "relayed"> & {
  readonly outgoing: ServerResponse;
  readonly released: Promise<void>;
};

const noResponse: HttpResponse = { status: undefined, excerpt: "" };

export async function openRelay(server: ServerCopy, options: RelayOptions = {}): Promise<Relay> {
  const requests: RelayedRequest[] = [];
  // A request can wait for a lock, or for its turn, for any length of time.
  const listener = createServer({ requestTimeout: 0, noDelay: true }, (incoming, outgoing) => {
    const label = `${incoming.method} ${incoming.url?.replace(/\?.*/s, "")}`;
    const relayed = { label, response: noResponse };
    requests.push(relayed);
    let release: () => void = () => undefined;
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    let ended: Promise<void> | undefined;
    const exchange = { incoming, outgoing, relayed, released };
    const start = () => {
      ended ??= new Promise((resolve) => forward(exchange, server, options, resolve));
      return ended;
    };
    (options.hold ?? passAtOnce)({ incoming, relayed, forward: start, release }, server);
  });
  const { port, release } = await reservePort();
  await once(listener.listen(port, "127.0.0.1"), "listening");
  return {
    // The host name is the default `Host` of a request call, so the same cookies and host lists apply.
    url: `http://localhost:${port}`,
    takeRequests: () => requests.splice(0),
    close: () => {
      listener.close().closeAllConnections();
      release();
    },
  };
}

function passAtOnce(request: HeldRequest): void {
  void request.forward();
  request.release();
}

/** Forwards one request. Its response is recorded before the client can see the end of it. */
function forward(
  { incoming, outgoing, relayed, released }: Exchange,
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
  const toClient = (send: () => unknown) => void released.then(send);
  const end = (response: HttpResponse) => {
    relayed.response = response;
    onEnd();
  };
  const onBroken = ({ message }: Error) => {
    end({ status: undefined, excerpt: message });
    server.markLost();
    toClient(() => outgoing.destroy());
  };
  const { method, url: path } = incoming;
  const allHeaders = { ...incoming.headers, connection: "close", ...Object.fromEntries(headers) };
  const upstream = request(
    { ...address, method, path, headers: allHeaders, agent: false },
    (reply) => {
      // A client may exit as soon as it has read the status.
      relayed.response = { status: reply.statusCode, excerpt: "" };
      toClient(() => outgoing.writeHead(reply.statusCode ?? 502, reply.rawHeaders).flushHeaders());
      readResponse(reply.on("error", onBroken), end);
      reply.on("data", (chunk) => toClient(() => outgoing.write(chunk)));
      reply.on("end", () => toClient(() => outgoing.end()));
    },
  );
  incoming.on("error", () => upstream.destroy()).pipe(upstream.on("error", onBroken));
}
