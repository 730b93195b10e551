// Preloaded into the scanned server. Logs its Fastify routes, so that `node.cjs` knows those that only a test defines.
const { subscribe } = require("node:diagnostics_channel");
const { appendFileSync, existsSync } = require("node:fs");

const { YICHUS_ADAPTER_LOG } = process.env;

// The log is removed when the tests have ended.
if (YICHUS_ADAPTER_LOG && existsSync(YICHUS_ADAPTER_LOG))
  subscribe("fastify.initialization", ({ fastify }) => fastify.addHook("onRoute", logRoute));

function logRoute({ method, url }) {
  for (const each of [method].flat()) appendFileSync(YICHUS_ADAPTER_LOG, `served ${each} ${url}\n`);
}
