import { expect, test } from "vitest";
import { findFrontMatter } from "./find-front-matter.ts";

test.each([
  ["YAML", "---\na: 1\n---", "\nBody\n\n---\n"],
  ["TOML with a line of dots", '+++\na = """\n...\n"""\n+++', "\nBody"],
  ["YAML that ends with dots", "---\na: 1\n...", "\nBody\n\n---\n"],
  ["an empty block", "---\n---", ""],
  ["CRLF, a byte order mark and trailing spaces", "\ufeff--- \r\na: 1\r\n---", " \r\nBody"],
  ["blank lines before it", "\n\n---\na: 1\n---", "\nBody"],
  ["a block that never ends", "", "---\na: 1\n"],
  ["thematic breaks", "", "----\nText\n\n----\n"],
  ["a block after text", "", "Text\n\n---\na: 1\n---\n"],
])("findFrontMatter finds the start of the body: %s", (_, block, body) => {
  expect(findFrontMatter(block + body).end).toBe(block.length);
});
