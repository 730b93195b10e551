import { createRequire } from "node:module";
import self from "../package.json" with { type: "json" };

// Both packages bundle this file, so it has their own version, and needs no export of an older package.

/**
 * Returns an error message if the `other` package is of another release than this one. It is resolved from the first of
 * `origins`, which are paths or URLs of files, that has it.
 */
export function findReleaseMismatch(
  other: "receipts" | "@receipts/astro",
  origins: readonly string[],
): string | undefined {
  const [version] = origins.flatMap((origin) => readVersion(other, origin) ?? []);
  if (version === undefined || version === self.version) return undefined;
  const own = other === "receipts" ? "@receipts/astro" : "receipts";
  return `${own} is release ${self.version}, but ${other} is release ${version}, so pages could show wrong or hidden output. Install both archives of one release: npm install ./receipts.tgz ./receipts-astro.tgz`;
}

function readVersion(name: string, origin: string): string | undefined {
  try {
    const installed: { readonly version?: string } = createRequire(origin)(`${name}/package.json`);
    return installed.version;
  } catch {
    // A project need not have the integration.
    return undefined;
  }
}
