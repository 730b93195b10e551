import { dirname, join } from "node:path";

/** Returns the path of a file that the tests load. In the package, its directory is beside the bundle. */
export function getAdapterFile(name: string): string {
  return join(dirname(import.meta.filename), "adapter-files", name);
}
