/* global BUNDLED_FOR */
// This file reports that Node is too old, so it must use only syntax that old versions can parse.

/**
 * Loads a program, or reports the Node version that it needs, with exit code 2. Sources need Node 22.12, and go
 * through tsx where Node cannot strip types. A bundle needs the version in `BUNDLED_FOR`, which the bundler defines.
 */
export function startProgram(name, load) {
  const isBundled = typeof BUNDLED_FOR !== "undefined";
  const version = process.versions.node;
  const needed = isBundled ? BUNDLED_FOR : "22.12";
  if (toVersionNumber(version) >= toVersionNumber(needed)) {
    // Node caches compiled code in the system's temporary directory, keyed by the digest of each source, so the next
    // start takes a third of the time. `NODE_DISABLE_COMPILE_CACHE=1` turns that off.
    const { enableCompileCache } = process.getBuiltinModule
      ? process.getBuiltinModule("module")
      : {};
    if (enableCompileCache) enableCompileCache();
    if (isBundled || process.features.typescript) return load();
    // The module name is in a variable so that the bundler does not include tsx.
    const loader = "tsx/esm/api";
    return import(loader).then((tsx) => tsx.register()).then(load);
  }
  process.stderr.write(`${name} needs Node ${needed} or newer, and this is Node ${version}.\n`);
  process.exitCode = 2;
}

/** Returns a number that orders versions such as "20" and "20.12.1" by their major and minor parts. */
function toVersionNumber(version) {
  const [major, minor = 0] = version.split(".").map(Number);
  return major * 1000 + minor;
}
