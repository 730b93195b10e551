import { findBlocks } from "../../engine/blocks/find-blocks.ts";
import type { Cell, CodeBlock } from "../../engine/public-rerun.ts";
import { mutatedTexts } from "./mutate.ts";
import { assertThat, type FuzzSubject } from "./subject.ts";

const posts = [
  '---\ntitle: Rides\nreceipt: a/b\n---\n\n```{python}\n#| echo: false\n#| fig-cap: "A: b"\n\nx = 1\nif x:\n    print(x)\n```\n\n$$y$$ is `{python} x + 1`.\n\n```{python}\nx\n```\n',
  "---\nreceipt: a recorded\n---\n{/* `{js} 0` */}\n\n- A list\n\n  ```{js}\n  //| error: true\n  const n = 2;\n  ```\n\nIt is `{js} n *\nn`.\n",
  "---\nreceipt: a\ndraft: true\n---\n\n> ~~~{sh}\n> #| warning: false\n> : > log\n> wc -l log\n> ~~~\n\nThere are `{sh} ls`.\n",
];

const lineBreak = /\r\n?|\n/;

/** A notebook's script must have the code of every cell, at the lines by which an error is traced back to the post. */
export const notebookSubject: FuzzSubject = {
  name: "notebook posts",
  inputs: mutatedTexts(posts.flatMap((post) => [post, post.replaceAll("\n", "\r\n")])),
  testRunCount: 200,
  check: (post) => {
    const blocks = findBlocks("post.mdx", post).filter(({ cell }) => cell !== undefined);
    const lineCount = post.split(lineBreak).length;
    for (const { line } of blocks)
      assertThat(line >= 1 && line <= lineCount, "a cell or its problem is outside the post");
    if (blocks.length === 0 || blocks.some(({ problem }) => problem !== undefined))
      return "rejected";
    const script = blocks
      .flatMap(({ code }) => code)
      .join("")
      .split("\n");
    for (const [index, block] of blocks.entries()) {
      const { cell } = block;
      assertThat(cell?.number === index + 1, "the cells are not numbered in order");
      assertThat(!/^\/|\.\./.test(block.script), "a script is outside the project");
      const code = script.slice(cell.lines[0] - 1, cell.lines[1]);
      if (cell.isInline) checkInlineValue(code, post.slice(block.start, block.end));
      else checkCell(code, post, block, cell);
    }
    return "accepted";
  },
};

function checkInlineValue(code: readonly string[], span: string): void {
  const source = compact(span).replace(/^`+\{\w+\}|`+$/g, "");
  assertThat(compact(code.join("")).includes(source), "an inline value has lost some of its code");
}

function checkCell(
  code: readonly string[],
  post: string,
  block: CodeBlock,
  { offset }: Cell,
): void {
  const first = block.line - 1 + offset;
  // The last line is the closing fence.
  const written = post.slice(0, block.end).split(lineBreak).slice(first, -1);
  for (let at = 0; at < Math.max(code.length, written.length); at += 1) {
    const isSame = compact(code[at] ?? "") === compact(written[at] ?? "");
    assertThat(isSame, `line ${first + at + 1} of the post is not at its place in the script`);
  }
}

/** Removes what Markdown may add around code: white space, and the marks of a quotation. */
function compact(text: string): string {
  return text.replaceAll(/[\s>]/g, "");
}
