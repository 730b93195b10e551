// Child processes and workers must not inherit the option, because `--import` changes how Node starts a CommonJS
// script: its promise callbacks would run before those of `process.nextTick`.
const source = `import { syncBuiltinESMExports } from "node:module";
import threads from "node:worker_threads";
for (const stream of [process.stdout, process.stderr]) stream._handle?.setBlocking?.(true);
const execArgv = process.execArgv.filter((option) => !option.includes("setBlocking"));
process.execArgv = [...execArgv];
const withExecArgv = (options) =>
  new Proxy({}, { get: (_, key) => (key === "execArgv" ? (options?.[key] ?? execArgv) : options?.[key]) });
threads.Worker = new Proxy(threads.Worker, {
  construct: (Worker, [file, options], target) =>
    Reflect.construct(Worker, [file, withExecArgv(options)], target),
});
threads.Worker.prototype.constructor = threads.Worker;
syncBuiltinESMExports();`;

/**
 * A Node option that makes the streams synchronous. Once a pipe is full, Node otherwise queues the output until its
 * event loop turns, so that of an endless loop would fill the memory without reaching its limit. It is not a
 * `--require` option, for which Node would read the project's `package.json` and make that an input.
 */
export const blockingStreams = `--import=data:text/javascript,${encodeURIComponent(source)}`;
