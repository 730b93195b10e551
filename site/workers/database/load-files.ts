import type { EngineFiles } from "evenly/in-page.ts";
import type { DatabaseFile, DatabaseFiles, LoadedFiles } from "../../islands/database/files.ts";
import { sizeOf } from "../../islands/database/files.ts";

/** How much of the database has arrived, in bytes as published. */
export type Loaded = { readonly received: number; readonly total: number };

/** The raw files for the next worker, and the compiled form for this one. */
type ReadyFiles = { readonly files: LoadedFiles; readonly ready: EngineFiles };

/**
 * Fetches the files of the database; they are inflated, and the engine compiled, while they arrive. Called in a
 * worker, which is also how it is cancelled: ending the worker ends its requests. Throws with the file's address
 * when the host does not have it or it did not arrive whole.
 */
export async function loadFiles(
  files: DatabaseFiles,
  progress: (loaded: Loaded) => void,
): Promise<ReadyFiles> {
  const total = sizeOf(files);
  let received = 0;
  const more = (bytes: number) => {
    received += bytes;
    progress({ received, total });
  };
  const [{ bytes, engine }, bundle, image] = await Promise.all([
    compiled(files.engine, more),
    arriving(files.bundle, more).then((stream) => whole(files.bundle, stream)),
    arriving(files.image, more).then((stream) => whole(files.image, stream)),
  ]);
  return { files: { engine: bytes, bundle, image }, ready: { engine, bundle, image } };
}

/** Compiles the engine in this worker, because the page may not hold a compiled module. */
export async function readyToStart({ engine, ...files }: LoadedFiles): Promise<EngineFiles> {
  return { ...files, engine: await WebAssembly.compile(await engine.arrayBuffer()) };
}

async function compiled(
  file: DatabaseFile,
  more: (bytes: number) => void,
): Promise<{ readonly bytes: Blob; readonly engine: WebAssembly.Module }> {
  const [kept, code] = (await arriving(file, more)).tee();
  const headers = { "content-type": "application/wasm" };
  const compiling = WebAssembly.compileStreaming(new Response(code, { headers }));
  // Report an incomplete download, not the compile error that it causes.
  compiling.catch(() => undefined);
  return { bytes: await whole(file, kept), engine: await compiling };
}

async function whole(file: DatabaseFile, stream: ReadableStream): Promise<Blob> {
  const blob = await new Response(stream).blob();
  if (blob.size !== file.inflated) {
    throw new Error(`${file.address}: ${blob.size} bytes arrived instead of ${file.inflated}`);
  }
  return blob;
}

type Bytes = Uint8Array<ArrayBuffer>;

/** Streams a file, inflated. The byte counts passed to `more` never exceed the published size. */
async function arriving(
  file: DatabaseFile,
  more: (bytes: number) => void,
): Promise<ReadableStream<Bytes>> {
  const response = await fetch(file.address);
  if (!response.ok || response.body === null) {
    throw new Error(`${file.address}: the host answered with ${response.status}`);
  }
  const reader = response.body.getReader();
  let rest = file.bytes;
  const handOn = ({ value }: ReadableStreamReadResult<Bytes>, to: Controller) => {
    if (value === undefined) return to.close();
    const told = Math.min(value.length, rest);
    rest -= told;
    if (told > 0) more(told);
    to.enqueue(value);
  };
  const first = await reader.read();
  const stream = new ReadableStream<Bytes>({
    start: (to) => handOn(first, to),
    pull: async (to) => handOn(await reader.read(), to),
  });
  return isGzip(first.value) ? stream.pipeThrough(new DecompressionStream("gzip")) : stream;
}

type Controller = ReadableStreamDefaultController<Bytes>;

/** Detects gzip. The browser has already inflated a file that the host declared as encoded. */
function isGzip(bytes: Bytes | undefined): boolean {
  return bytes?.[0] === 0x1f && bytes[1] === 0x8b;
}
