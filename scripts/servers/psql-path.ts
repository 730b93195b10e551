import path from "node:path";
import { findInstallation } from "@receipts/postgres/installations.ts";

/**
 * Puts the preferred installation on this process's `PATH`, where psql cells look for it. The build's own installation
 * and Homebrew's are not there. A directory that is on `PATH` keeps its place, because it may have other tools.
 */
export function addPsqlToPath(): void {
  const installation = findInstallation();
  if (installation === undefined) return;
  const directory = path.dirname(installation.postgres);
  const entries = process.env["PATH"]?.split(path.delimiter) ?? [];
  if (entries.includes(directory)) return;
  process.env["PATH"] = [directory, ...entries].join(path.delimiter);
}
