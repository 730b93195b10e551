import { findProjectBoundary } from "../git/repositories.ts";
import { readInside } from "../ownership/files.ts";
import { root } from "../project.ts";

const pagesWorkflow = ".github/workflows/receipts-pages.yml";
const checkWorkflow = ".github/workflows/receipts-check.yml";

export const regenerationAdvice =
  "Delete receipts-pages.yml and receipts-check.yml in .github/workflows/, and run `receipts init --site` again.";

/** Reads the Pages workflow that `init --site` wrote, if the repository has it. */
export function readPagesWorkflow(): string | undefined {
  return readWorkflow(pagesWorkflow);
}

/** Reads those of the workflows of `init --site` that the repository has. */
export function readGeneratedWorkflows(): readonly { file: string; text: string }[] {
  return [pagesWorkflow, checkWorkflow].flatMap((file) => {
    const text = readWorkflow(file);
    return text === undefined ? [] : [{ file, text }];
  });
}

function readWorkflow(file: string): string | undefined {
  return readInside(findProjectBoundary(root), file)?.toString();
}
