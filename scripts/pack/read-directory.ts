import { readdir, readFile } from "node:fs/promises";
import path from "node:path";

/** Reads every file below a directory. Each is returned with its relative path, joined to `prefix`. */
export async function readDirectoryFiles(
  directory: string,
  prefix: string,
): Promise<readonly (readonly [string, Buffer])[]> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  return Promise.all(
    files.map(async ({ parentPath, name }) => {
      const file = path.join(parentPath, name);
      const relativePath = path.relative(directory, file).split(path.sep).join("/");
      return [`${prefix}/${relativePath}`, await readFile(file)] as const;
    }),
  );
}
