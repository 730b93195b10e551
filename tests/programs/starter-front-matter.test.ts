import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseFrontmatter } from "astro/markdown";
import { expect, onTestFinished, test } from "vitest";
import { checkComments } from "../../examples/blog/src/front-matter.js";

/** Returns a check for each way in which an editor may save a post with these fields. */
function listChecks(fields: string) {
  const directory = mkdtempSync(path.join(tmpdir(), "starter-fields-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const post = `---\n${fields}\ndate: 2026-12-02\n---\n\ntitle: A line of the text #1\n`;
  return [post, `\ufeff${post.replaceAll("\n", "\r\n")}`].map((text, at) => () => {
    const file = path.join(directory, `${at}.md`);
    writeFileSync(file, text);
    checkComments(parseFrontmatter(post).frontmatter, file);
  });
}

test.for([
  ["title: Lab notes #12, on caches", "Lab notes #12, on caches"],
  ["title: #12", "#12"],
  ['title: Say "hi" # 2', 'Say \\"hi\\" # 2'],
  ["description: The results of\n  run #3", "run #3"],
  ["tags:\n- sql\n- issue #4", "issue #4"],
] as const)("the starter refuses %j, and quotes its text", ([fields, text]) => {
  for (const check of listChecks(fields)) expect(check).toThrow(`Quote it, as in "${text}"`);
});

test.for([
  'title: "Results #2, in C#" # for now',
  "title: C# and F#\n# title: Another",
  "draft: false # until it is checked",
  "description: >\n  Run #3",
  "tags: [a, b] # and more",
  'tags: # sorted\n  - "issue #4"\n  # - old\n  - sql',
])("the starter accepts %j", (fields) => {
  for (const check of listChecks(fields)) expect(check).not.toThrow();
});
