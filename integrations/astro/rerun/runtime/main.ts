import type { Job, JobResult } from "@receipts/formats/site/browser-job.ts";
import { Buffer } from "buffer/index.js";
import * as path from "pathe";
import { createConsole } from "./console.ts";
import { createDisk, createFs, createReadline, toFileUrl, toPath } from "./files.ts";
import { fixLocale } from "./locale.ts";
import { perturbMath } from "./math.ts";
import { describeError, executeModule, restrict } from "./modules.ts";
import { fixSort } from "./sort.ts";
import { createTasks } from "./tasks.ts";

// Executes one job in a browser's worker. The proof executes the same bundle in a bare context.

/** A browser has these globals and the proof does not, so a script that tests for one would take another path. */
const hiddenGlobals = [
  "self",
  "navigator",
  "location",
  "fetch",
  "crypto",
  "postMessage",
  "setInterval",
  "SharedArrayBuffer",
  "Temporal",
  "WebAssembly",
];

const send: (result: JobResult) => void = postMessage.bind(globalThis);
const tasks = createTasks();

// The host takes the first result, and then ends the worker.
const fail = (error: unknown) => send({ error: describeError(error) });

Object.assign(globalThis, {
  onunhandledrejection: ({ reason }: PromiseRejectionEvent) => fail(reason),
  onmessage: ({ data }: MessageEvent<Job>) => run(data).catch(fail),
});

async function run({ args: [script = "", ...args], directory, environment, files, variant }: Job) {
  const cwd = path.join("/project", directory);
  const entry = path.join(cwd, script);
  const disk = createDisk(files, fail);
  const fs = createFs(disk, tasks.schedule);
  const openStream = (name: string) => {
    const write = (data: string | Uint8Array) => {
      disk.write(`/streams/${name}`, Buffer.from(data as string), true);
      return true;
    };
    write("");
    return { write };
  };
  const finish = (exitCode: unknown = process.exitCode ?? 0) => {
    const outputs = disk.listWritten().map((file) => {
      const name = path.relative(file.startsWith("/streams/") ? "/streams" : cwd, file);
      return [name, new Uint8Array(disk.read(file))] as const;
    });
    send({ exitCode: Number(exitCode) & 255, outputs: new Map(outputs) });
  };
  const process = restrict("process", {
    argv: ["node", entry, ...args],
    env: { ...environment },
    exitCode: undefined as unknown,
    cwd: () => cwd,
    exit(code?: unknown): never {
      finish(code);
      throw new Error("the script has exited");
    },
    stdout: openStream("stdout.txt"),
    stderr: openStream("stderr.txt"),
  });
  replaceGlobals({ process, console: restrict("console", createConsole(process)) }, variant);
  const builtIns = {
    fs,
    "fs/promises": fs.promises,
    path: { ...path },
    process,
    readline: createReadline(tasks.schedule),
    url: { URL, fileURLToPath: (url: string) => toPath(new URL(url)), pathToFileURL: toFileUrl },
  };
  let isEvaluated = false;
  Promise.resolve(executeModule(entry, builtIns, disk)).then(() => {
    isEvaluated = true;
  }, fail);
  await tasks.runAll();
  if (isEvaluated) finish();
  else fail("the script awaits a promise that never settles");
}

function replaceGlobals(globals: object, variant: Job["variant"]): void {
  for (let owner = globalThis; owner !== null; owner = Object.getPrototypeOf(owner))
    for (const name of hiddenGlobals) Reflect.deleteProperty(owner, name);
  Object.assign(globalThis, globals, {
    Buffer,
    global: globalThis,
    setTimeout: tasks.schedule,
    clearTimeout: tasks.cancel,
  });
  fixLocale();
  if (variant !== "engine-sort") fixSort();
  if (variant === "math" || variant === "opposite-math") perturbMath(variant === "math" ? 1n : -1n);
}
