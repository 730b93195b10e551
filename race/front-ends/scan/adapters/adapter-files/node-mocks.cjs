// Tells a test's mock servers from the application: a mock's handler is defined in test code, or by a mocking library.
const { existsSync, readFileSync } = require("node:fs");
const { isAbsolute, relative } = require("node:path");
const { fileURLToPath } = require("node:url");

module.exports = { findMockFile, getCallerFiles, isTestClient };

const projectDirectory = process.cwd();
const testPathPattern = /(?<![a-z])(test|specs?\b|e2e|fixture|mock|fake|stub)/i;
const toolPattern = /node_modules\/(?!jest-mock|@vitest)([^/]*(mock|msw|pact-)[^/]*|vite)\//;
const inlineHandlerPattern = /Server\(\s*(async\b|function\b|[()]|\w+\s*=>)/;
const frameworkPattern = /\b(express|fastify|koa|hono|polka)(["']\))?\(/i;

/** Returns the file that defines a mock server, or `undefined` if the server runs the application. */
function findMockFile(server, creators = []) {
  const index = creators.findIndex((file) => !file.includes("/node_modules/") && existsSync(file));
  if (index === -1) return "node_modules";
  const file = relative(projectDirectory, creators[index]);
  if (creators.slice(0, index).some((library) => toolPattern.test(library))) return file;
  if (!testPathPattern.test(file)) return undefined;
  const source = readFileSync(creators[index], "utf8");
  const [handler] = server.listeners("request");
  // An Express application is itself a handler, and Koa's is named handleRequest.
  const usesFramework = index > 0 || handler?.handle !== undefined;
  const mayUseFramework = usesFramework || handler?.name === "handleRequest";
  if (mayUseFramework && frameworkPattern.test(source)) return file;
  return !usesFramework && definesHandler(source, handler) ? file : undefined;
}

function definesHandler(source, handler) {
  if (handler?.mock !== undefined) return true;
  const name = handler?.name.match(/\w+$/)?.[0];
  if (name === undefined)
    return inlineHandlerPattern.test(source) || /\(_?req\w*[^()]*, res\w*[^()]*\)/.test(source);
  const definition = `function ${name}\\b|\\b${name}(: [\\w.]+)? = (async\\b|function\\b|\\()`;
  return new RegExp(definition).test(source);
}

/** Returns the files on the stack, the innermost first, without those of Node and of this adapter. */
function getCallerFiles() {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Object.assign(Error, { prepareStackTrace: (_, sites) => sites, stackTraceLimit: 50 });
  const sites = new Error().stack;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return sites
    .map((site) => site.getFileName() ?? "")
    .map((name) => (name.startsWith("file:") ? fileURLToPath(name) : name))
    .filter((file) => isAbsolute(file) && !file.startsWith(__dirname));
}

function isTestClient(file = "") {
  return /node_modules\/(supertest|chai-http)\//.test(file);
}
