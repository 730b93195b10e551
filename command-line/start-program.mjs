/* global BUNDLED_FOR */
// This file reports that Node is too old, so it must use only syntax that old versions can parse.

/**
 * Loads a program, or says which Node it needs, with exit status 2. Sources take one that reads TypeScript; a
 * bundle takes the version that it was made for, which the bundler writes in the place of `BUNDLED_FOR`.
 */
export function startProgram(name, load) {
  const isBundled = typeof BUNDLED_FOR !== "undefined";
  const version = process.versions.node;
  const fits = isBundled
    ? rank(version) >= rank(BUNDLED_FOR)
    : Boolean(process.features.typescript);
  if (fits) {
    // Node keeps what it compiled in the system's temporary folder, by the digest of each source: the next
    // start takes a third of the time. `NODE_DISABLE_COMPILE_CACHE=1` keeps nothing.
    const { enableCompileCache } = process.getBuiltinModule
      ? process.getBuiltinModule("module")
      : {};
    if (enableCompileCache) enableCompileCache();
    return load();
  }
  const needed = isBundled ? BUNDLED_FOR : 24;
  process.stderr.write(`${name} needs Node ${needed} or newer, and this is Node ${version}.\n`);
  process.exitCode = 2;
}

/** Returns a number that orders versions such as "20" and "20.12.1" by their major and minor parts. */
function rank(version) {
  const [major, minor = 0] = version.split(".").map(Number);
  return major * 1000 + minor;
}
