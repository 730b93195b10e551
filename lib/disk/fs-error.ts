const reasons: ReadonlyMap<unknown, string> = new Map([
  ["ENOENT", "no such file or directory"],
  ["ENOTDIR", "a component of the path is not a directory"],
  ["EISDIR", "it is a directory"],
  ["EACCES", "permission denied"],
  ["EPERM", "permission denied"],
  ["EROFS", "the file system is read-only"],
  ["ENOSPC", "the disk is full"],
  ["EFBIG", "the file size limit was exceeded"],
  ["ELOOP", "too many levels of symbolic links"],
  ["ENAMETOOLONG", "the file name is too long"],
]);

/** Returns the reason for a file system error, as printed after "cannot be read: ". Rethrows any other kind of error. */
export function describeFsError(error: unknown): string {
  if (!(error instanceof Error) || !("code" in error)) throw error;
  return reasons.get(error.code) ?? String(error.code);
}
