import { randomInt } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { RaceProblem } from "../../common/problem.ts";

/** A loopback address and a port. */
export type LoopbackAddress = { readonly host: string; readonly port: number };

/** A port that no other race picks until it is released. */
export type PortReservation = { readonly port: number; readonly release: () => void };

/** `localhost` may resolve to either address. */
const loopbackHosts = ["127.0.0.1", "::1"];

/**
 * These ports are below the default ephemeral range of Linux and macOS. The kernel could give an ephemeral port to
 * another process while the server is starting, and that process would then receive the requests.
 */
const [portMin, portCount] = [20_000, 5000];

/** Reserves an unused port for a server. The search begins at `firstPort`. */
export async function reservePort(
  firstPort = portMin + randomInt(portCount),
): Promise<PortReservation> {
  for (let offset = 0; offset < portCount; offset += 1) {
    const port = portMin + ((firstPort - portMin + offset) % portCount);
    const release = await lockPort(port);
    if (release === undefined) continue;
    if (await isUnused(port)) return { port, release };
    release();
  }
  throw new RaceProblem(
    `No loopback port from ${portMin} to ${portMin + portCount - 1} is free for the server. Check that the loopback interface is up.`,
  );
}

/** Reserves the port that the user has chosen. Throws if another server has it, which would receive the requests. */
export async function reserveChosenPort(port: number): Promise<PortReservation> {
  if (!(await isUnused(port)))
    throw new RaceProblem(
      `--port ${port}: the port is in use. Stop the server that listens on it, or choose another port.`,
    );
  const release = port >= portMin && port < portMin + portCount ? await lockPort(port) : undefined;
  return { port, release: () => release?.() };
}

/** Returns the URL of a port. Its host name is the default `Host` of a request call, so the same cookies and host lists apply. */
export function toLocalUrl(port: number): string {
  return `http://localhost:${port}`;
}

/** Returns the loopback address on which a port accepts connections. */
export async function findListener(port: number): Promise<LoopbackAddress | undefined> {
  for (const host of loopbackHosts) {
    const socket = connect(port, host);
    const isOpen = await succeeds(once(socket, "connect"));
    socket.destroy();
    if (isOpen) return { host, port };
  }
  return undefined;
}

/**
 * Locks a port number across the whole machine by binding a UDP port, so that the lock is released when the process
 * exits. The UDP port has a different number than the locked port, because an HTTP/3 server also binds `$PORT` for
 * UDP.
 */
async function lockPort(port: number): Promise<(() => void) | undefined> {
  const socket = createSocket("udp4").unref();
  const bound = once(socket, "listening");
  socket.bind(port + portCount, "127.0.0.1");
  if (await succeeds(bound)) return () => void socket.close();
  socket.close();
  return undefined;
}

async function isUnused(port: number): Promise<boolean> {
  for (const host of loopbackHosts) {
    const server = createServer();
    try {
      await once(server.listen(port, host), "listening");
      await once(server.close(), "close");
    } catch (error) {
      // Any other error means that the machine has no IPv6.
      if ((error as NodeJS.ErrnoException).code === "EADDRINUSE") return false;
    }
  }
  // On macOS, binding a loopback address succeeds even if another server listens on all addresses, so also try to
  // connect.
  return (await findListener(port)) === undefined;
}

function succeeds(event: Promise<unknown>): Promise<boolean> {
  return event.then(
    () => true,
    () => false,
  );
}
