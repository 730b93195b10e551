import { existsSync } from "node:fs";
import path from "node:path";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { inRoot } from "../project.ts";
import { listOwnFiles } from "./posts.ts";
import type { ProjectBlocks } from "./project-blocks.ts";

export function isConvertible(file: string): boolean {
  return /\.(?:qmd|ipynb)$/i.test(file);
}

/** Returns `my-post` for `My Post.qmd` and `my_post/index.ipynb`, and "" for a name without Latin letters or digits. */
export function getDefaultId(file: string): string {
  const { dir, name } = path.parse(path.resolve(file));
  const title = (name === "index" ? path.basename(dir) : name).toLowerCase();
  const words =
    title
      .normalize("NFD")
      .replaceAll(/\p{M}/gu, "")
      .match(/[a-z0-9]+/g) ?? [];
  return words.join("-");
}

/** Lists the files that would be a post with this ID as its address. */
export function listPostPaths(directory: string, id: string): readonly string[] {
  return [".md", ".mdx", "/index.md", "/index.mdx"].map((end) => path.join(directory, id + end));
}

/** Returns a note for each Quarto or Jupyter file among the posts that seems not to be converted yet. */
export function formatConvertiblePosts({ directories, runs }: ProjectBlocks): readonly string[] {
  const isInput = (file: string) =>
    runs.some(({ materials }) => materials.some(({ name }) => name === file));
  const hasPost = (id: string) =>
    directories
      .flatMap((directory) => listPostPaths(directory, id))
      .some((name) => existsSync(inRoot(name)));
  return listOwnFiles(directories, runs, isConvertible)
    .filter((file) => !file.split("/").includes(".ipynb_checkpoints"))
    .filter((file) => !isInput(file) && !hasPost(getDefaultId(inRoot(file))))
    .map(
      (file) =>
        `${file}: note: this file is not a post. If you have converted it, move it away. Otherwise run: npx --no -- receipts convert ${quoteArgument(path.relative(".", inRoot(file)))}`,
    );
}
