import { hash } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { getOriginalFile, getTranslationFile } from "../../site/docs/paths.ts";
import { isTranslationCurrent } from "../../site/docs/translation-status.ts";

// These tests are in the end-to-end set, so that a missing or outdated translation does not stop a deploy.

const files = globSync("docs/**/*.md").sort();
const pages = files.filter((file) => file === getOriginalFile(file));
const getJapanese = (page: string) => getTranslationFile(page, "ja");
const read = (file: string) => readFileSync(file, "utf8");

test("every manual page has a Japanese version, and no other page has one", () => {
  expect(pages).not.toEqual([]);
  expect(
    files.filter((file) => file.startsWith("docs/ja/")),
    "Translate each new page under the same path in docs/ja/, and delete the translation of a removed page",
  ).toEqual(pages.map(getJapanese));
});

test("the Japanese version of every manual page is current", () => {
  const problems = pages
    .filter((page) => files.includes(getJapanese(page)))
    .filter((page) => !isTranslationCurrent(read(getJapanese(page)), read(page)))
    .map(
      (page) =>
        `${getJapanese(page)} is older than ${page}. Translate the change, and then set its last line to <!-- original sha256: ${hash("sha256", read(page))} -->`,
    );
  expect(problems).toEqual([]);
});

// The articles are named, because a fork's own posts need no current translation.
test.for(["admission-without-locks", "races", "the-append-only-ledger", "why-the-watermark"])(
  "the Japanese version of the article %s is current",
  (slug) => {
    const original = `content/posts/en/${slug}.mdx`;
    const translation = `content/posts/ja/${slug}.mdx`;
    expect(
      isTranslationCurrent(read(translation), read(original)),
      `${translation} is older than ${original}. Translate the change, and then set its last line to {/* original sha256: ${hash("sha256", read(original))} */}`,
    ).toBe(true);
  },
);
