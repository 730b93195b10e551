import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { onTestFinished } from "vitest";

export const namespaceError = "bwrap: Creating new namespace failed: Operation not permitted";

/**
 * Returns a `PATH` whose `bwrap` is a stub that fails as bubblewrap does in a container. The stub is removed when the
 * current test ends.
 */
export function createPathWithBlockedBubblewrap(searchPath = process.env["PATH"]): string {
  const directory = mkdtempSync(path.join(os.tmpdir(), "receipts-bwrap-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const script = `#!/bin/sh\necho '${namespaceError}' >&2\nexit 1\n`;
  writeFileSync(path.join(directory, "bwrap"), script, { mode: 0o755 });
  return `${directory}${path.delimiter}${searchPath}`;
}
