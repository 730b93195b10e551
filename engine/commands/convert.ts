import path from "node:path";
import { CannotRunError } from "@receipts/command-line/context.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { runIdSchema } from "@receipts/formats/engine/run-schema.ts";
import { getDefaultId, isConvertible, listPostPaths } from "../blocks/convertible-posts.ts";
import { listPostDirectories, readPosts } from "../blocks/posts.ts";
import { convertPost } from "../convert/convert-post.ts";
import { loadFormulaChecker } from "../convert/katex.ts";
import { formatReport } from "../convert/report.ts";
import { checkUnused, savePost } from "../convert/save-post.ts";
import { readQuartoProject } from "../convert/source/quarto-project.ts";
import { readText } from "../convert/source/read-source.ts";
import { getNotebookPath } from "../paths/block-scripts.ts";
import { isWithin } from "../paths/globs.ts";
import { findGitIgnored } from "../privacy/git-ignored.ts";
import { acceptedDirectory, artifactsDirectory, root } from "../project.ts";
import { readProjectManifest } from "../runs/manifest/manifest-file.ts";
import { printLine } from "../terminal.ts";

/** Writes a Quarto or Jupyter post as MDX, and prints the report. Returns the exit code. */
export async function convert(file: string, chosenId: string | undefined): Promise<number> {
  if (!isConvertible(file))
    throw new CannotRunError(
      `convert: ${file} is not a Quarto or Jupyter post. Name a .qmd or .ipynb file.`,
    );
  const { runs } = (await readProjectManifest()).manifest;
  const directories = await listPostDirectories();
  const [directory] = directories;
  if (directory === undefined)
    throw new CannotRunError(
      'convert: the project has no directory for posts. Put a line such as this in receipts.config.mjs: export const codeBlocks = ["src/posts"];',
    );
  const content = readText(file);
  const id = chosenId ?? getDefaultId(file);
  if (!runIdSchema.safeParse(id).success) {
    const problem =
      chosenId === undefined ? `the name of ${file} gives no ID` : `invalid ID "${id}"`;
    throw new CannotRunError(
      `convert: ${problem}. Pass lower-case words joined by / and -, as in --id tea-prices.`,
    );
  }
  checkUnused(listPostPaths(directory, id));
  const project = readQuartoProject(file);
  const conversion = convertPost({
    file,
    content,
    id,
    project,
    checkFormula: loadFormulaChecker(),
  });
  if (conversion.hasCells) await checkNotebookId(id, directories, runs);
  const target = path.join(directory, id, "index.mdx");
  savePost(target, conversion);
  for (const line of await formatReport(target, conversion)) printLine(line);
  return 0;
}

/** Throws `CannotRunError` unless an ID can name a new run, and the directory in which its cells start. */
async function checkNotebookId(
  id: string,
  directories: readonly string[],
  runs: readonly Run[],
): Promise<void> {
  const { blocks } = await readPosts(directories, runs);
  const script = getNotebookPath(id, "py");
  const problem = [
    [...runs, ...blocks].some((other) => other.id === id) && `another run or post has the ID ${id}`,
    [acceptedDirectory, artifactsDirectory, "public"].some((each) => isWithin(id, each)) &&
      `a notebook's script cannot be in ${id}/`,
    findGitIgnored([script], root).has(script) &&
      `git would ignore the notebook's script ${script}`,
  ].find((each) => typeof each === "string");
  if (problem)
    throw new CannotRunError(
      `convert: ${problem}, so nothing was written. Choose another ID with --id.`,
    );
  checkUnused([id]);
}
