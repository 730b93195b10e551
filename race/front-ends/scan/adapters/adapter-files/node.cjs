// Preloaded into every Node process of the scan command. The application's servers in that process pass their requests
// on to $YICHUS_URL, and so does Fastify's `inject`. Mock servers, and routes that only a test defines, answer as usual.
const { AsyncLocalStorage } = require("node:async_hooks");
const { subscribe } = require("node:diagnostics_channel");
const { EventEmitter } = require("node:events");
const { appendFileSync, readFileSync } = require("node:fs");
// Libraries such as nock replace `request` later.
const { Server, request: sendRequest } = require("node:http");
const { Socket } = require("node:net");
const { Duplex, pipeline } = require("node:stream");
const { findMockFile, getCallerFiles, isTestClient } = require("./node-mocks.cjs");

const { YICHUS_URL, YICHUS_ADAPTER_LOG, PGPORT } = process.env;
const { on, address, emit } = Server.prototype;
const { write } = Socket.prototype;

/** For each server and Express application, the files on the stack when it was created. */
const creators = new WeakMap();
/** The servers that are known to run the application. */
const applications = new WeakSet();
/** The request that a presumed mock is handling. */
const mockRequest = new AsyncLocalStorage();

if (YICHUS_URL && YICHUS_ADAPTER_LOG) {
  EventEmitter.prototype.on = recordCreator;
  Object.assign(Server.prototype, { address: detectClient, emit: dispatch });
  Socket.prototype.write = detectDatabaseUse;
  // Jest has a module loader of its own, in which `light-my-request` could not be wrapped.
  subscribe("fastify.initialization", ({ fastify }) =>
    fastify.addHook("onRequest", forwardInjected),
  );
}

/** Replaces `on`, which a server's constructor and `express()` call. */
function recordCreator(...args) {
  const isWatched = this instanceof Server || args[0] === "mount";
  if (isWatched && !creators.has(this)) creators.set(this, getCallerFiles());
  return on.apply(this, args);
}

/** Replaces `address`, which supertest calls on the server under test. */
function detectClient() {
  if (isTestClient(getCallerFiles()[0])) applications.add(this);
  return address.call(this);
}

function dispatch(...args) {
  const [event, request, response] = args;
  if (event !== "request") return emit.apply(this, args);
  const files = creators.get(this.listeners("request")[0]) ?? creators.get(this);
  const mockFile = applications.has(this) ? undefined : findMockFile(this, files);
  if (mockFile === undefined) {
    forward(request, response);
    return true;
  }
  appendFileSync(YICHUS_ADAPTER_LOG, `mock ${mockFile}\n`);
  const label = `${request.method} ${request.url.split("?")[0]}`;
  return mockRequest.run({ server: this, label, response }, () => emit.apply(this, args));
}

/** The first hook of every Fastify instance. A request without a real socket comes from `inject`. */
function forwardInjected({ raw: request, routeOptions }, reply, done) {
  if (request.socket instanceof Duplex) return done();
  const route = routeOptions?.url && `${request.method} ${routeOptions.url}`;
  if (route && isUnserved(route)) {
    appendFileSync(YICHUS_ADAPTER_LOG, `unserved ${route}\n`);
    return done();
  }
  reply.hijack();
  // `originalUrl` is from before `rewriteUrl`, which the scanned server applies itself.
  return forward(request, reply.raw, request.originalUrl);
}

/** Returns whether the scanned server has logged its routes (see `node-routes.cjs`), and lacks this one. */
function isUnserved(route) {
  // Fastify logs only one of `/users` and `/users/` for the root of a prefix.
  const normalize = (text) => text.replace(/:\w+/g, ":").replace(/\/$/, "");
  const served = readFileSync(YICHUS_ADAPTER_LOG, "utf8").match(/(?<=^served ).+/gm);
  return served !== null && !served.map(normalize).includes(normalize(route));
}

function forward(request, response, path = request.url) {
  const { method, socket } = request;
  const headers = Object.fromEntries(
    Object.entries(request.headers).filter(([, value]) => value !== undefined),
  );
  // The test's port changes with every server, and the scanned application knows only its own URL.
  const ownHost = new RegExp(`(localhost|127\\.0\\.0\\.1|\\[::1?\\]):${socket.localPort ?? 80}\\b`);
  for (const name of ["host", "origin", "referer"])
    headers[name] &&= headers[name].replace(ownHost, new URL(YICHUS_URL).host);
  const options = { hostname: "127.0.0.1", method, path, headers, agent: false };
  const upstream = sendRequest(YICHUS_URL, options, (reply) => {
    // The response of `inject` keeps only the last of several raw headers with one name, such as Set-Cookie.
    const replyHeaders = socket instanceof Duplex ? reply.rawHeaders : reply.headers;
    response.writeHead(reply.statusCode, replyHeaders).flushHeaders();
    pipeline(reply, response, () => undefined);
  });
  upstream.on("error", () => response.destroy());
  response.on("close", () => upstream.destroy());
  request.pipe(upstream);
}

/** Reports a presumed mock that uses the database, and treats it as the application from then on. */
function detectDatabaseUse(...args) {
  const handled = mockRequest.getStore();
  if (handled?.response.writableEnded === false && this.remotePort === Number(PGPORT)) {
    applications.add(handled.server);
    appendFileSync(YICHUS_ADAPTER_LOG, `bypass ${handled.label}\n`);
  }
  return write.apply(this, args);
}
