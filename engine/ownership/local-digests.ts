import { sha256 } from "../bytes.ts";
import { artifactsDirectory, inRoot, readProjectFile } from "../project.ts";
import { changeFiles } from "./owned-directory.ts";

/** Returns a store of digests that must not be committed. `directory` starts with a dot, as no run ID does. */
export function createLocalDigests(directory: string) {
  const getName = (key: string) => sha256(Buffer.from(key));
  const read = (key: string): string | undefined =>
    readProjectFile(`${artifactsDirectory}/${directory}/${getName(key)}`)?.toString();
  const write = (key: string, digest: string): void => {
    if (read(key) === digest) return;
    const base = inRoot(artifactsDirectory, directory);
    const files = new Map([
      [".gitignore", Buffer.from("*\n")],
      [getName(key), Buffer.from(digest)],
    ]);
    changeFiles(
      { base, record: `${base}/.owned-digests`, mayRestore: () => true },
      { write: files },
    );
  };
  return { read, write };
}
