import type { External, Opaque, Value } from "../../tree/value.ts";
import { none, some, unit } from "../../tree/value.ts";
import { asData } from "../data.ts";
import { add } from "../int.ts";
import {
  asIntArgument,
  asOpaque,
  asString,
  clamp,
  defineExternals,
  requireArgument,
} from "./arguments.ts";
import { asBytes, concatBytes, createBytes, decodeUtf8, encodeUtf8 } from "./bytes.ts";
import { createEffect, type Prog, type ProgHost, type ProgOutcome, succeed } from "./prog.ts";

/** One of the three streams that every program has. */
type Handle = Opaque & {
  readonly opaque: "Handle";
  readonly stream: "stdin" | "stdout" | "stderr";
};

function getStream(value: Value | undefined): Handle["stream"] {
  return asOpaque<Handle>(value, "Handle").stream;
}

/** The constructor indices of `IOError` in Bosatsu/IO/Error. Each constructor has a context field. */
const ioError = {
  InvalidArgument: 12,
  InvalidUtf8: 13,
  BadFileDescriptor: 14,
  Unsupported: 19,
} as const;

function failWith(error: keyof typeof ioError, context: string): ProgOutcome {
  return { ok: false, error: [ioError[error], context] };
}

/** The maximum number of bytes read at once, since a host may allocate a buffer of that size. */
const chunkMax = 2 ** 16;

/** Returns a `Prog` (a Bosatsu effect) that reads standard input. `functionName` appears in error messages. */
function createReadProg(
  handle: Value | undefined,
  size: Value | undefined,
  functionName: string,
  read: (host: ProgHost, max: number) => ProgOutcome,
): Prog {
  return createEffect((host) => {
    if (getStream(handle) !== "stdin") {
      return failWith("BadFileDescriptor", `${functionName}: this stream is for writing`);
    }
    if (asIntArgument(size) <= 0)
      return failWith("InvalidArgument", `${functionName}: the size must be above 0`);
    return read(host, clamp(asIntArgument(size), 1, chunkMax));
  });
}

/** Reads up to `max` bytes as UTF-8, and then any further bytes needed to complete the last character. */
function readText(host: ProgHost, max: number): ProgOutcome {
  let bytes = host.read(max);
  if (bytes.length === 0) return succeed(none);
  let text = decodeUtf8(bytes);
  for (let retriesLeft = 3; text === undefined && retriesLeft > 0; retriesLeft -= 1) {
    bytes = concatBytes([bytes, host.read(1)]);
    text = decodeUtf8(bytes);
  }
  return text === undefined ? failWith("InvalidUtf8", "read_utf8") : succeed(some(text));
}

function readAll(host: ProgHost, max: number): ProgOutcome {
  const chunks: Uint8Array[] = [];
  for (let chunk = host.read(max); chunk.length > 0; chunk = host.read(max)) chunks.push(chunk);
  return succeed(createBytes(concatBytes(chunks)));
}

function createWriteProg(
  handle: Value | undefined,
  functionName: string,
  bytes: () => Uint8Array,
): Prog {
  return createEffect((host) => write(host, handle, functionName, bytes()));
}

function write(
  host: ProgHost,
  handle: Value | undefined,
  functionName: string,
  bytes: Uint8Array,
): ProgOutcome {
  const stream = getStream(handle);
  if (stream === "stdin") {
    return failWith("BadFileDescriptor", `${functionName}: this stream is for reading`);
  }
  host.write(stream, bytes);
  return succeed(unit);
}

/** Copies standard input until it ends or `limit` bytes have been copied. */
function copy(
  host: ProgHost,
  target: Value | undefined,
  max: number,
  limit: number | bigint | undefined,
): ProgOutcome {
  let total: Value = 0;
  for (;;) {
    const readSize = limit === undefined ? max : clamp(BigInt(limit) - BigInt(total), 0, max);
    const chunk = readSize === 0 ? new Uint8Array(0) : host.read(readSize);
    if (chunk.length === 0) return succeed(total);
    const writeOutcome = write(host, target, "copy_bytes", chunk);
    if (!writeOutcome.ok) return writeOutcome;
    total = asIntArgument(add(total, chunk.length));
  }
}

/** Returns a `Prog` that raises `Unsupported`, from which the program may recover. */
function createUnsupportedProg(name: string): Prog {
  return createEffect(() => failWith("Unsupported", name));
}

const fileFunctionNames = [
  "open_file",
  "create_temp_file",
  "create_temp_dir",
  "list_dir",
  "stat",
  "mkdir",
  "mkdir_with_mode",
  "remove",
  "rename",
  "spawn",
  "wait",
  "terminate",
  "kill",
  "poll",
  "wait_timeout",
  "sleep",
];

function createHandle(stream: Handle["stream"]): Handle {
  return { opaque: "Handle", stream };
}

/**
 * The native functions of Bosatsu/IO/Core. Only the standard streams work: there are no files,
 * processes or clocks, and the environment is empty.
 */
export const ioCoreExternals: ReadonlyMap<string, External> = defineExternals({
  path_sep: "/",
  stdin: createHandle("stdin"),
  stdout: createHandle("stdout"),
  stderr: createHandle("stderr"),
  read_utf8: (handle: Value, max: Value) => createReadProg(handle, max, "read_utf8", readText),
  read_bytes: (handle: Value, max: Value) =>
    createReadProg(handle, max, "read_bytes", (host, chunkSize) => {
      const bytes = host.read(chunkSize);
      return succeed(bytes.length === 0 ? none : some(createBytes(bytes)));
    }),
  read_all_bytes: (handle: Value, chunk: Value) =>
    createReadProg(handle, chunk, "read_all_bytes", readAll),
  write_utf8: (handle: Value, text: Value) =>
    createWriteProg(handle, "write_utf8", () => encodeUtf8(asString(text))),
  write_bytes: (handle: Value, bytes: Value) =>
    createWriteProg(handle, "write_bytes", () => asBytes(bytes)),
  copy_bytes: (source: Value, target: Value, chunk: Value, limit: Value) =>
    createReadProg(source, chunk, "copy_bytes", (host, chunkSize) => {
      const [tag, max] = asData(limit);
      const total = tag === 0 ? undefined : asIntArgument(requireArgument(max));
      if (total !== undefined && total < 0) {
        return failWith("InvalidArgument", "copy_bytes: the total must not be below 0");
      }
      return copy(host, target, chunkSize, total);
    }),
  // Nothing is buffered, and the streams stay open.
  flush: () => createEffect(() => succeed(unit)),
  close: () => createEffect(() => succeed(unit)),
  get_env: () => createEffect(() => succeed(none)),
  now_wall: createUnsupportedProg("now_wall"),
  now_mono: createUnsupportedProg("now_mono"),
  ...Object.fromEntries(fileFunctionNames.map((name) => [name, () => createUnsupportedProg(name)])),
});
