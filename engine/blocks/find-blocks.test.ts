import { expect, test } from "vitest";
import { findBlocks } from "./find-blocks.ts";

const block = "```sh receipt=a\necho 1\n```\n";
const find = (text: string, file = "post.mdx") => findBlocks(file, text);

test.for([
  ["a byte order mark", `\ufeff${block}`, 1],
  ["a byte order mark and front matter", `\ufeff---\ntitle: A\n---\n${block}`, 4],
  ["CRLF", `---\ntitle: A\n---\n${block}`.replaceAll("\n", "\r\n"), 4],
  ["no final newline", block.trim(), 1],
  ["tildes and a quoted ID", '~~~sh receipt="a"\necho 1\n~~~', 1],
  ["a list", `- One\n\n${block.replaceAll(/^/gm, "  ")}`, 3],
  ["a quote", block.replaceAll(/^/gm, "> "), 1],
  ["an element", `<details>\n${block.replaceAll(/^/gm, "    ")}</details>`, 2],
  ["a comment that an editor wrapped around a block", `{/* ${block.trim()} */}\n\n${block}`, 5],
  ["the start of a comment in code", `\`{/*\`\n\n${block}`, 3],
] as const)("a block is found in a post with %s", ([, text, line]) => {
  const blocks = find(text);
  expect(blocks).toMatchObject([{ id: "a", code: "echo 1\n", line, problem: undefined }]);
  expect(text.slice(blocks[0]?.start, blocks[0]?.end)).toMatch(/^([`~]{3})sh.*\1$/s);
});

test("code that resembles Markdown is kept as it is", () => {
  const code = ': > log\n!!! note\n=== "Tab"\n{/* receipts a */}\n\tindented  \n\n```\n';
  const blocks = find(`\`\`\`\`sh receipt=a\n${code}\`\`\`\``);
  expect(blocks).toMatchObject([{ code, problem: undefined }]);
});

test.for([
  ["another tool's fence", block.replace("receipt=a", "run=false")],
  ["an example", `\`\`\`\`md\n${block}\`\`\`\``],
  ["a comment", `{/*\n\n${block}\n*/}`],
  ["front matter", `---\nnote: |\n${block.replaceAll(/^(?=.)/gm, "  ")}---\n`],
  ["a marker", `{/* receipts b b.md as markdown */}\n\n${block}\n{/* /receipts */}`],
] as const)("%s has no block", ([, text]) => {
  expect(find(text)).toEqual([]);
});

test.for([
  [block.replace("=a", "=../a"), "invalid ID"],
  [block.replace("sh", "ruby"), "language"],
  [block.replace("sh ", ""), "language"],
  [block.replace("=a", "=a recordd"), "unknown option recordd"],
  [block.replace("echo 1\n", ""), "empty"],
  [block.replace("1", "caf\ufffd"), "UTF-8"],
  ["```sh receipt=a\necho 1\n\nProse.\n", "not closed"],
  [`\`\`\`sh receipt=a\necho 1\n\nProse.\n\n${block}`, "not closed"],
  [`---\ndraft: [\n---\n${block}`, "front matter is invalid"],
] as const)("the block in %j is refused: %s", ([text, problem]) => {
  expect(find(text)[0]?.problem).toContain(problem);
});

test.for([
  ["---\ndraft: true # For now.\n---", true],
  ['---\n"draft": True\n---', true],
  ["---\n{ title: A, draft: true }\n---", true],
  ["\n---\ndraft:\n  true\n---", true],
  ["+++\n'draft' = true\n+++", true],
  ["---\ndraft: false\n---", false],
  ["---\n---\ndraft: true", false],
  ["+++\n[review]\ndraft = true\n+++", false],
] as const)("the front matter %j makes a draft: %s", ([head, isDraft]) => {
  expect(find(`${head}\n\n${block}`)).toMatchObject([{ isDraft, problem: undefined }]);
});

test("a post's path can make it a draft, or refuse its block", () => {
  const files = ["_a.mdx", "posts/_ideas/a.mdx", "my_posts/a.mdx"];
  expect(files.map((file) => find(block, file)[0]?.isDraft)).toEqual([true, true, false]);
  expect(find(block, "a.md")[0]?.problem).toContain("Rename the file");
});
