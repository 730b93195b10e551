/* global BUNDLED_FOR */
// This file has to run on an outdated Node version in order to report that the version is too old, so it must use only
// syntax that old versions can parse.

/**
 * Loads a program if the Node version is recent enough. Otherwise it prints the required version and sets exit code 2.
 * Running from source requires Node 22.12, and uses tsx if Node cannot strip types. A bundled program requires the
 * version in `BUNDLED_FOR`, which the bundler defines.
 */
export function startProgram(name, load) {
  const isBundled = typeof BUNDLED_FOR !== "undefined";
  const version = process.versions.node;
  const requiredVersion = isBundled ? BUNDLED_FOR : "22.12";
  if (toVersionNumber(version) >= toVersionNumber(requiredVersion)) {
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
  process.stderr.write(
    `${name} needs Node ${requiredVersion} or newer, and this is Node ${version}.\n`,
  );
  process.exitCode = 2;
}

/** Converts a version such as "20" or "20.12.1" to a comparable number, using its major and minor parts. */
function toVersionNumber(version) {
  const [major, minor = 0] = version.split(".").map(Number);
  return major * 1000 + minor;
}
