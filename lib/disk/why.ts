const reasons: ReadonlyMap<unknown, string> = new Map([
  ["ENOENT", "there is no such file or folder"],
  ["ENOTDIR", "a part of the path is a file, not a folder"],
  ["EISDIR", "it is a folder"],
  ["EACCES", "permission denied"],
  ["EPERM", "permission denied"],
  ["EROFS", "the disk is read-only"],
  ["ENOSPC", "the disk is full"],
  ["EFBIG", "the file would be larger than this process may write"],
  ["ELOOP", "it is a link that leads to itself"],
  ["ENAMETOOLONG", "the name is too long"],
]);

/** Returns words for a file system error, to follow "cannot be read: ". Rethrows any other error. */
export function whyNot(error: unknown): string {
  if (!(error instanceof Error) || !("code" in error)) throw error;
  return reasons.get(error.code) ?? String(error.code);
}
