import { findBlocks } from "../../engine/blocks/find-blocks.ts";
import { mutatedTexts } from "./mutate.ts";
import { assertThat, type FuzzSubject } from "./subject.ts";

const posts = [
  "---\ndraft: true\n---\n\n```js receipt=a/b hide=code\nconsole.log(1);\n```\n\nSome prose.\n",
  "+++\ndraft = false\n+++\n{/* `a` */}\n\n> ~~~sh receipt=a recorded\n> : > log\n> ~~~\n",
];

/** The code that executes must be the author's own, and its script must be in the project. */
export const codeBlockSubject: FuzzSubject = {
  name: "code blocks",
  inputs: mutatedTexts(posts),
  testRunCount: 100,
  check: (post) => {
    const valid = findBlocks("post.mdx", post).filter(({ problem }) => problem === undefined);
    for (const { code, script, start, end } of valid) {
      const isInFence = (line: string) => post.slice(start, end).includes(line.trim());
      assertThat(code.split("\n").every(isInFence), "a block has code from outside its fence");
      assertThat(!/^\/|\.\./.test(script), "a script is outside the project");
    }
    return valid.length > 0 ? "accepted" : "rejected";
  },
};
