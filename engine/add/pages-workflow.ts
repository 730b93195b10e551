import { findProjectBoundary } from "../git/repositories.ts";
import { readInside } from "../ownership/files.ts";
import { root } from "../project.ts";

/** Reads the Pages workflow that `init --site` wrote, if the repository has it. */
export function readPagesWorkflow(): string | undefined {
  return readInside(findProjectBoundary(root), ".github/workflows/receipts-pages.yml")?.toString();
}
