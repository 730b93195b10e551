import { findBlocks } from "../../engine/blocks/find-blocks.ts";
import { mutatedTexts } from "./mutate.ts";
import { assertThat, type FuzzSubject } from "./subject.ts";

const posts = [
  "---\ndraft: true\n---\n\n```js receipt=a/b hide=code\nconsole.log(1);\n```\n\nSome prose.\n",
  "+++\ndraft = false\n+++\n{/* `a` */}\n\n> ~~~sh receipt=a recorded\n> : > log\n> ~~~\n",
  "---\nreceipt: a/b\n---\n```{python}\n#| echo: false\nx = 1\n```\n\n$$y$$ is `{python} x`.\n",
];

/** The code that executes must be the author's own, and its script must be in the project. */
export const codeBlockSubject: FuzzSubject = {
  name: "code blocks",
  inputs: mutatedTexts(posts),
  testRunCount: 100,
  check: (post) => {
    const all = findBlocks("post.mdx", post);
    const valid = all.filter(({ problem }) => problem === undefined);
    for (const { code, script, start, end, cell } of valid) {
      if (cell?.isInline) continue;
      const whole = all.flatMap((it) => (it.cell ? it.code : [])).join("");
      const own = cell
        ? whole.split("\n").slice(cell.lines[0] - 1, cell.lines[1])
        : code.split("\n");
      const isInFence = (line: string) => post.slice(start, end).includes(line.trim());
      assertThat(own.every(isInFence), "a block has code from outside its fence");
      assertThat(!/^\/|\.\./.test(script), "a script is outside the project");
    }
    return valid.length > 0 ? "accepted" : "rejected";
  },
};
