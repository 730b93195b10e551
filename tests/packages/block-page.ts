import fs from "node:fs";
import path from "node:path";
import { expect } from "vitest";
import { runScript } from "./pages-runner.ts";

/** A page with a hidden and a quoted code block, which imports a block from outside `codeBlocks`. */
export const blockFiles = {
  "src/notes.mdx": "~~~sh receipt=unlisted\necho 1\n~~~\n",
  "src/pages/block.mdx": `import Notes from "../notes.mdx";

~~~js receipt=rows/total hide=code
const hiddenRows = 6, rows = hiddenRows;
~~~

> ~~~js receipt=rows/total
> console.log(rows * 707);
> ~~~

<Notes />
`,
};

/** Checks the built page of `blockFiles`, the build's log, and that the audit reports a change to the code. */
export async function checkBlockPage(project: string, log: string): Promise<void> {
  const file = path.join(project, "dist/block/index.html");
  const post = fs.readFileSync(file, "utf8");
  expect(post).toMatch(/<blockquote>.*707<\/span>.*>4242<\/samp>.*<\/blockquote>/s);
  expect(post).not.toContain("hiddenRows");
  expect(log).toContain("src/notes.mdx:1: the block unlisted is shown as plain code");
  fs.writeFileSync(file, post.replace(/\b707\b/, "708"));
  const report = await runScript(project, "! node_modules/.bin/receipts audit dist").finally(() =>
    fs.writeFileSync(file, post),
  );
  expect(report).toMatch(/wrong figure.*707/);
}
