const packageFile =
  /(?:^|\/)(?:package(?:-lock)?\.json|npm-shrinkwrap\.json|pnpm-lock\.yaml|yarn\.lock|bun\.lockb?)$/;

/** Returns whether a path is a `package.json` or a lock file. */
export function isPackageFileName(name: string): boolean {
  return packageFile.test(name);
}
