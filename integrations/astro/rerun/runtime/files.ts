import type { Job } from "@receipts/formats/site/browser-job.ts";
import { Buffer } from "buffer/index.js";
import * as path from "pathe";
import type { Schedule } from "./tasks.ts";

/** A script that writes more, to its files and streams together, fails. */
const outputBytesMax = 5_000_000;

export type Disk = ReturnType<typeof createDisk>;

type FileName = string | URL;
type FileOptions = string | { readonly encoding?: string } | null | undefined;
type Callback = (error: unknown, value?: unknown) => void;

/** The only use of a read stream is as the input of `readline`. */
type LineSource = { readonly text: string };

export function toPath(name: FileName): string {
  if (name instanceof URL) return decodeURIComponent(name.pathname);
  if (typeof name !== "string") throw new Error("file descriptors are not available in a browser");
  return path.resolve(name);
}

export function toFileUrl(name: string): URL {
  return new URL(`file://${toPath(name).split("/").map(encodeURIComponent).join("/")}`);
}

/** Returns a file system in memory, with the inputs below `/project`. `fail` ends the job, even if the script catches errors. */
export function createDisk(inputs: Job["files"], fail: (error: Error) => void) {
  const files = new Map(inputs.map(([name, bytes]) => [`/project/${name}`, [Buffer.from(bytes)]]));
  const written = new Set<string>();
  let writtenBytes = 0;
  return {
    isFile: (file: string) => files.has(file),
    listWritten: () => [...written],
    list(directory: string): string[] {
      const prefix = path.join(directory, "/");
      const below = [...files.keys()].filter((file) => file.startsWith(prefix));
      return [
        ...new Set(below.map((file) => file.slice(prefix.length).replace(/\/.*/s, ""))),
      ].sort();
    },
    read(file: string): Buffer {
      const chunks = files.get(file);
      if (chunks !== undefined) return Buffer.concat(chunks);
      const message = `${path.relative("/project", file)} is not a published input of the run`;
      throw Object.assign(new Error(message), { code: "ENOENT" });
    },
    write(file: string, bytes: Buffer, appends: boolean): void {
      writtenBytes += bytes.length;
      if (writtenBytes > outputBytesMax) {
        const error = new Error(`the script wrote more than ${outputBytesMax / 1e6} MB`);
        fail(error);
        throw error;
      }
      const chunks = (appends ? files.get(file) : undefined) ?? [];
      chunks.push(bytes);
      files.set(file, chunks);
      written.add(file);
    },
  };
}

/** Returns `node:fs`. Each operation has a synchronous form, a callback form and a promise form. */
export function createFs(disk: Disk, schedule: Schedule) {
  const write = (appends: boolean) => (name: FileName, data: string, options?: FileOptions) =>
    disk.write(toPath(name), Buffer.from(data, getEncoding(options)), appends);
  const operations = {
    readFile(name: FileName, options?: FileOptions) {
      const [bytes, encoding] = [disk.read(toPath(name)), getEncoding(options)];
      return encoding ? bytes.toString(encoding) : bytes;
    },
    writeFile: write(false),
    appendFile: write(true),
    readdir(name: FileName, options?: FileOptions) {
      getEncoding(options);
      return disk.list(toPath(name));
    },
    // A directory exists once it has a file.
    mkdir() {},
  };
  const promises: Record<string, unknown> = {};
  const forms: Record<string, unknown> = {};
  for (const [name, operate] of Object.entries(operations)) {
    const operateLater = (...args: unknown[]) =>
      new Promise((resume) => schedule(resume)).then(() => Reflect.apply(operate, undefined, args));
    promises[name] = operateLater;
    forms[`${name}Sync`] = operate;
    forms[name] = (...args: unknown[]) => {
      const done = args.pop() as Callback;
      operateLater(...args).then((value) => done(null, value), done);
    };
  }
  return {
    ...forms,
    promises,
    existsSync: (name: FileName) => disk.isFile(toPath(name)) || disk.list(toPath(name)).length > 0,
    createReadStream: (name: FileName, options?: FileOptions): LineSource => ({
      text: disk.read(toPath(name)).toString(getEncoding(options)),
    }),
  };
}

/** Returns `node:readline`, for the lines of a file. */
export function createReadline(schedule: Schedule) {
  const createInterface = (options: LineSource | { readonly input: LineSource }) => {
    const lines = ("input" in options ? options.input : options).text.split(/\r\n|\n|\r/);
    if (lines.at(-1) === "") lines.pop();
    const listeners: (readonly [string, (...values: string[]) => void])[] = [];
    const emit = (event: string, ...values: string[]) => {
      for (const [name, listener] of listeners) if (name === event) listener(...values);
    };
    const reader = {
      on(event: string, listener: () => void) {
        listeners.push([event, listener]);
        return reader;
      },
      async *[Symbol.asyncIterator]() {
        await new Promise((resume) => schedule(resume));
        yield* lines;
      },
    };
    schedule(() => {
      for (const line of lines) emit("line", line);
      emit("close");
    });
    return reader;
  };
  return { createInterface };
}

/** Returns the encoding in the options of an operation, and throws on any other option. */
function getEncoding(options: FileOptions): string | undefined {
  if (typeof options === "string") return options;
  const other = Object.keys(options ?? {}).find((name) => name !== "encoding");
  if (other !== undefined) throw new Error(`the fs option ${other} is not available in a browser`);
  return options?.encoding;
}
