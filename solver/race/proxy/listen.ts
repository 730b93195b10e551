import { randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { bodyOf, errorResponse, makeSplitter, passwordRequest, typeOf } from "./messages.ts";
import { socketPath } from "./upstream.ts";

/** A client that has given the password. */
export type Guest = {
  readonly socket: Socket;
  /** Its StartupMessage, and the parameters in it. */
  readonly startup: Buffer;
  readonly parameters: ReadonlyMap<string, string>;
};

/** A port of the proxy. */
export type Port = {
  readonly number: number;
  readonly password: string;
  /** Stops listening, and drops the connections. */
  readonly close: () => void;
};

/** The request codes that take the place of a protocol version. */
const codes = { cancel: 80_877_102, ssl: 80_877_103, gss: 80_877_104 };

/** The server's own limit on a message before authentication. */
const startupBytesMax = 10_000;

/** Listens on a free loopback port with a random password. It does not keep the process alive. */
export async function listen(
  onGuest: (guest: Guest) => void,
  onCancel: (request: Buffer) => void,
): Promise<Port> {
  const password = randomBytes(16).toString("hex");
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket.unref());
    socket.on("error", () => undefined).once("close", () => sockets.delete(socket));
    readStartup(socket, (startup) => {
      if (startup.readInt32BE(4) === codes.cancel) {
        onCancel(startup);
        socket.end();
      } else {
        authenticate(socket, password, () =>
          onGuest({ socket, startup, parameters: parametersOf(startup) }),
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

/** Listens on a port that passes everything to the server unchanged. */
export function listenDirectly(folder: string, onConnect: () => void): Promise<Port> {
  const open = (first: Buffer) => {
    const server = connect(socketPath(folder)).on("error", () => undefined);
    server.write(first);
    return server;
  };
  const join = ({ socket, startup }: Guest) => {
    onConnect();
    const server = open(startup);
    socket.once("close", () => server.destroy());
    server.once("close", () => socket.end());
    socket.pipe(server).pipe(socket);
  };
  return listen(join, (request) => void open(request).end());
}

export function urlOf({ number, password }: Port, database: string): string {
  return `postgresql://postgres:${password}@127.0.0.1:${number}/${database}`;
}

/** Declines encryption, and calls `onStartup` with the first other message. */
function readStartup(socket: Socket, onStartup: (startup: Buffer) => void): void {
  let bytes = Buffer.alloc(0);
  const read = (chunk: Buffer) => {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length < 8) return;
    const [length, code] = [bytes.readInt32BE(0), bytes.readInt32BE(4)];
    if (length > startupBytesMax || length < bytes.length) return void socket.destroy();
    if (bytes.length < length) return;
    if (code === codes.ssl || code === codes.gss) {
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
  const split = makeSplitter();
  const expected = Buffer.from(`${password}\0`);
  const read = (chunk: Buffer) => {
    if (socket.bytesRead > 2 * startupBytesMax) return void socket.destroy();
    const [message] = split(chunk);
    if (message === undefined) return;
    socket.off("data", read);
    const given = bodyOf(message).bytes(message.length);
    const isRight = given.length === expected.length && timingSafeEqual(given, expected);
    if (typeOf(message) === "p" && isRight) onSuccess();
    else socket.end(errorResponse("FATAL", "28P01", wrongPassword));
  };
  socket.on("data", read).write(passwordRequest);
}

const wrongPassword =
  "password authentication failed: yichus race needs the password in DATABASE_URL or PGPASSWORD";

function parametersOf(startup: Buffer): ReadonlyMap<string, string> {
  const words = startup.toString("utf8", 8).split("\0");
  return new Map(
    words.flatMap((word, at) => (at % 2 === 0 ? [[word, words[at + 1] ?? ""] as const] : [])),
  );
}
