import { fileBytesMax, gitWithInput, readFileAtCommit } from "./git.ts";

type StoredFile = { readonly name: string; readonly id: string; readonly size: number };

/** Further files are read by another process, so that memory does not grow with their number. */
const batchBytesMax = 2 ** 23;

/** Returns a function that does what `readFileAtCommit` does for these names, with one process for many files. */
export function createCommitReader(
  commit: string,
  names: readonly string[],
): (name: string) => Buffer | undefined {
  // A batch has one name per line.
  const batched = new Set(names.filter((name) => !/[\r\n]/.test(name)));
  const batches = assignBatches(listStoredFiles(commit, [...batched]));
  let loaded: ReadonlyMap<string, Buffer> = new Map();
  return (name) => {
    if (!batched.has(name)) return readFileAtCommit(commit, name);
    const batch = batches.get(name);
    if (batch !== undefined && !loaded.has(name)) loaded = readBatch(batch);
    return loaded.get(name);
  };
}

/** Git answers each name with one line: `ID blob SIZE`, or `NAME missing`. */
function listStoredFiles(commit: string, names: readonly string[]): readonly StoredFile[] {
  if (names.length === 0) return [];
  const lines = catFiles(
    "--batch-check",
    names.map((name) => `${commit}:./${name}`),
  )
    ?.toString()
    .split("\n");
  return names.flatMap((name, index) => {
    const [, id, size] = /^(\w+) blob (\d+)$/.exec(lines?.[index] ?? "") ?? [];
    return id === undefined || Number(size) > fileBytesMax ? [] : { name, id, size: Number(size) };
  });
}

/** Returns the batch of each name. */
function assignBatches(files: readonly StoredFile[]): ReadonlyMap<string, readonly StoredFile[]> {
  const batches = new Map<string, StoredFile[]>();
  let batch: StoredFile[] = [];
  let bytes = 0;
  for (const file of files) {
    if (bytes + file.size > batchBytesMax) [batch, bytes] = [[], 0];
    batch.push(file);
    bytes += file.size;
    batches.set(file.name, batch);
  }
  return batches;
}

/** Git prints a line about each file, then its content and a line break. */
function readBatch(files: readonly StoredFile[]): ReadonlyMap<string, Buffer> {
  const contents = new Map<string, Buffer>();
  const output = catFiles(
    "--batch",
    files.map(({ id }) => id),
  );
  if (output === undefined) return contents;
  let offset = 0;
  for (const { name, size } of files) {
    const start = output.indexOf("\n", offset) + 1;
    contents.set(name, output.subarray(start, start + size));
    offset = start + size + 1;
  }
  return contents;
}

function catFiles(mode: string, objects: readonly string[]): Buffer | undefined {
  try {
    return gitWithInput(["cat-file", mode], objects);
  } catch {
    // The project may have no repository.
    return undefined;
  }
}
