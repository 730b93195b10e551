import type { EngineFiles } from "evenly/in-page.ts";
import type { DatabaseFile, DatabaseFiles, LoadedFiles } from "../../islands/database/files.ts";
import { getDownloadSize } from "../../islands/database/files.ts";

/** The download progress of the database, in published (gzipped) bytes. */
export type DownloadProgress = { readonly received: number; readonly total: number };

/** The uncompiled files, which can be passed to another worker, and the compiled files for this worker. */
type ReadyFiles = { readonly files: LoadedFiles; readonly engineFiles: EngineFiles };

/**
 * Fetches the database files, inflating them and compiling the engine while they download. It runs in a worker, and
 * terminating the worker cancels its requests. Throws an error with the file's URL if the file is missing or
 * incomplete.
 */
export async function loadDatabaseFiles(
  files: DatabaseFiles,
  onProgress: (loaded: DownloadProgress) => void,
): Promise<ReadyFiles> {
  const total = getDownloadSize(files);
  let received = 0;
  const onBytes = (bytes: number) => {
    received += bytes;
    onProgress({ received, total });
  };
  const [{ bytes, engine }, bundle, image] = await Promise.all([
    downloadAndCompile(files.engine, onBytes),
    openDownloadStream(files.bundle, onBytes).then((stream) => readComplete(files.bundle, stream)),
    openDownloadStream(files.image, onBytes).then((stream) => readComplete(files.image, stream)),
  ]);
  return { files: { engine: bytes, bundle, image }, engineFiles: { engine, bundle, image } };
}

/**
 * Compiles the engine in this worker, because the page's content security policy does not let the page hold a compiled
 * module.
 */
export async function compileEngineFiles({ engine, ...files }: LoadedFiles): Promise<EngineFiles> {
  return { ...files, engine: await WebAssembly.compile(await engine.arrayBuffer()) };
}

async function downloadAndCompile(
  file: DatabaseFile,
  onBytes: (bytes: number) => void,
): Promise<{ readonly bytes: Blob; readonly engine: WebAssembly.Module }> {
  const [rawStream, compileStream] = (await openDownloadStream(file, onBytes)).tee();
  const headers = { "content-type": "application/wasm" };
  const compiling = WebAssembly.compileStreaming(new Response(compileStream, { headers }));
  // Suppress the unhandled rejection, so that an incomplete download is reported instead of the compile error that it
  // causes.
  compiling.catch(() => undefined);
  return { bytes: await readComplete(file, rawStream), engine: await compiling };
}

async function readComplete(file: DatabaseFile, stream: ReadableStream): Promise<Blob> {
  const blob = await new Response(stream).blob();
  if (blob.size !== file.inflated) {
    throw new Error(`${file.address}: ${blob.size} bytes arrived instead of ${file.inflated}`);
  }
  return blob;
}

type Bytes = Uint8Array<ArrayBuffer>;

/** Streams a file, inflated. The byte counts passed to `onBytes` never add up to more than the published size. */
async function openDownloadStream(
  file: DatabaseFile,
  onBytes: (bytes: number) => void,
): Promise<ReadableStream<Bytes>> {
  const response = await fetch(file.address);
  if (!response.ok || response.body === null) {
    throw new Error(`${file.address}: the host answered with ${response.status}`);
  }
  const reader = response.body.getReader();
  let remaining = file.bytes;
  const forwardChunk = ({ value }: ReadableStreamReadResult<Bytes>, controller: Controller) => {
    if (value === undefined) return controller.close();
    const counted = Math.min(value.length, remaining);
    remaining -= counted;
    if (counted > 0) onBytes(counted);
    controller.enqueue(value);
  };
  const first = await reader.read();
  const stream = new ReadableStream<Bytes>({
    start: (controller) => forwardChunk(first, controller),
    pull: async (controller) => forwardChunk(await reader.read(), controller),
  });
  return isGzip(first.value) ? stream.pipeThrough(new DecompressionStream("gzip")) : stream;
}

type Controller = ReadableStreamDefaultController<Bytes>;

/**
 * Checks for the gzip magic bytes. If the host sent the file with a content encoding, the browser has already inflated
 * it.
 */
function isGzip(bytes: Bytes | undefined): boolean {
  return bytes?.[0] === 0x1f && bytes[1] === 0x8b;
}
