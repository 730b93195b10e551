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
};

const noResponse: HttpResponse = { status: undefined, excerpt: "" };

export async function openRelay(server: ServerCopy, options: RelayOptions = {}): Promise<Relay> {
  const requests: RelayedRequest[] = [];
  // A request can wait for a lock, or for its turn, for any length of time.
  const listener = createServer({ requestTimeout: 0, noDelay: true }, (incoming, outgoing) => {
    const label = `${incoming.method} ${incoming.url?.replace(/\?.*/s, "")}`;
    const relayed = { label, response: noResponse };
    requests.push(relayed);
    forward({ incoming, outgoing }, server, options, (response) => {
      relayed.response = response;
    });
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

/** Forwards one request. `onResponse` is called before the client can see the end of the response. */
function forward(
  { incoming, outgoing }: { incoming: IncomingMessage; outgoing: ServerResponse },
  server: ServerCopy,
  { headers = [], onMissingServer }: RelayOptions,
  onResponse: (response: HttpResponse) => void,
): void {
  const address = server.getAddress();
  if (address === undefined) {
    onMissingServer?.();
    outgoing.destroy();
    return;
  }
  const onBroken = ({ message }: Error) => {
    onResponse({ status: undefined, excerpt: message });
    server.markLost();
    outgoing.destroy();
  };
  const { method, url: path } = incoming;
  const allHeaders = { ...incoming.headers, connection: "close", ...Object.fromEntries(headers) };
  const upstream = request(
    { ...address, method, path, headers: allHeaders, agent: false },
    (reply) => {
      // A client may exit as soon as it has read the status.
      onResponse({ status: reply.statusCode, excerpt: "" });
      outgoing.writeHead(reply.statusCode ?? 502, reply.rawHeaders);
      readResponse(reply.on("error", onBroken), onResponse);
      reply.on("data", (chunk) => outgoing.write(chunk)).on("end", () => outgoing.end());
    },
  );
  incoming.on("error", () => upstream.destroy()).pipe(upstream.on("error", onBroken));
}
