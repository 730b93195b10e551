import { randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import {
  createBodyReader,
  createMessageSplitter,
  encodeErrorResponse,
  getMessageType,
  passwordRequest,
} from "./messages.ts";
import { getSocketPath } from "./upstream.ts";

/** A client that has sent the correct password. */
export type AuthenticatedClient = {
  readonly socket: Socket;
  /** Its StartupMessage, and the parameters in it. */
  readonly startup: Buffer;
  readonly parameters: ReadonlyMap<string, string>;
};

/** A port of the proxy. */
export type ProxyPort = {
  readonly number: number;
  readonly password: string;
  /** Stops listening, and drops the connections. */
  readonly close: () => void;
};

/** The request codes that take the place of a protocol version. */
const requestCodes = { cancel: 80_877_102, ssl: 80_877_103, gss: 80_877_104 };

/** The server's own limit on a message before authentication. */
const startupBytesMax = 10_000;

/** Listens on a free loopback port with a random password. It does not keep the process alive. */
export async function listen(
  onClient: (client: AuthenticatedClient) => void,
  onCancel: (request: Buffer) => void,
): Promise<ProxyPort> {
  const password = randomBytes(16).toString("hex");
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket.unref());
    socket.on("error", () => undefined).once("close", () => sockets.delete(socket));
    readStartup(socket, (startup) => {
      if (startup.readInt32BE(4) === requestCodes.cancel) {
        onCancel(startup);
        socket.end();
      } else {
        authenticate(socket, password, () =>
          onClient({ socket, startup, parameters: parseStartupParameters(startup) }),
        );
      }
    });
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const close = () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  return { number: (server.address() as AddressInfo).port, password, close };
}

/** Listens on a port whose traffic is forwarded to the server unchanged. */
export function listenDirectly(directory: string, onConnect: () => void): Promise<ProxyPort> {
  const open = (first: Buffer) => {
    const server = connect(getSocketPath(directory)).on("error", () => undefined);
    server.write(first);
    return server;
  };
  const pipeToServer = ({ socket, startup }: AuthenticatedClient) => {
    onConnect();
    const server = open(startup);
    socket.once("close", () => server.destroy());
    server.once("close", () => socket.end());
    socket.pipe(server).pipe(socket);
  };
  return listen(pipeToServer, (request) => void open(request).end());
}

export function toConnectionUrl({ number, password }: ProxyPort, database: string): string {
  return `postgresql://postgres:${password}@127.0.0.1:${number}/${database}`;
}

/**
 * Declines requests for SSL or GSS encryption, and calls `onStartup` with the first message that is not such a
 * request.
 */
function readStartup(socket: Socket, onStartup: (startup: Buffer) => void): void {
  let bytes = Buffer.alloc(0);
  const read = (chunk: Buffer) => {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length < 8) return;
    const [length, code] = [bytes.readInt32BE(0), bytes.readInt32BE(4)];
    if (length > startupBytesMax || length < bytes.length) return void socket.destroy();
    if (bytes.length < length) return;
    if (code === requestCodes.ssl || code === requestCodes.gss) {
      bytes = Buffer.alloc(0);
      socket.write("N");
      return;
    }
    socket.off("data", read);
    onStartup(bytes);
  };
  socket.on("data", read);
}

function authenticate(socket: Socket, password: string, onSuccess: () => void): void {
  const split = createMessageSplitter();
  const expected = Buffer.from(`${password}\0`);
  const read = (chunk: Buffer) => {
    if (socket.bytesRead > 2 * startupBytesMax) return void socket.destroy();
    const [message] = split(chunk);
    if (message === undefined) return;
    socket.off("data", read);
    const received = createBodyReader(message).bytes(message.length);
    const isCorrect = received.length === expected.length && timingSafeEqual(received, expected);
    if (getMessageType(message) === "p" && isCorrect) onSuccess();
    else socket.end(encodeErrorResponse("FATAL", "28P01", wrongPasswordMessage));
  };
  socket.on("data", read).write(passwordRequest);
}

const wrongPasswordMessage =
  "password authentication failed: yichus race needs the password in DATABASE_URL or PGPASSWORD";

function parseStartupParameters(startup: Buffer): ReadonlyMap<string, string> {
  const fields = startup.toString("utf8", 8).split("\0");
  return new Map(
    fields.flatMap((field, index) =>
      index % 2 === 0 ? [[field, fields[index + 1] ?? ""] as const] : [],
    ),
  );
}
