import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { findLinksToMissingPosts } from "./post-links.ts";

test("a link to a deleted post is reported with its file and line, from a post, a note or a manual", () => {
  const root = mkdtempSync(path.join(tmpdir(), "post-links-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const files = {
    "content/posts/en/kept.mdx": "[a](../kept/#b) [c](#d) [e](../)\n[f](../gone/)",
    "content/notes/ja/note.mdx":
      "[a](../../blog/kept/) `[b](../../blog/gone/)`\n\n[c](../../blog/gone/#d)",
    "docs/a/b.md": "[a](../../content/posts/en/gone.mdx) [b](../../content/posts/en/kept.mdx)",
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(path.join(root, name), text);
  }
  expect(findLinksToMissingPosts(root).map((message) => message.split(" does not")[0])).toEqual([
    "content/notes/ja/note.mdx:3: the post gone",
    "content/posts/en/kept.mdx:2: the post gone",
    "docs/a/b.md:1: the post gone",
  ]);
});
