import { expect, test } from "vitest";
import { siteFonts } from "../../scripts/generate/fonts.ts";
import { base, listSiteFiles, readSiteFile } from "../support/built-site.ts";

const readNotices = () => readSiteFile("THIRD-PARTY.txt").toString();

test.each([
  ["@codemirror/view", "Marijn Haverbeke"],
  ["@electric-sql/pglite", "Apache License"],
  ["@fontsource-variable/source-serif-4", "SIL Open Font License"],
  ["@fontsource/jetbrains-mono", "SIL Open Font License"],
  ["minisearch", "Luca Ongaro"],
  ["style-mod", "Marijn Haverbeke"],
  ["sucrase", "Permission is hereby granted"],
  ["zod", "Colin McDonnell"],
  ["PostgreSQL,", "PostgreSQL Global Development Group"],
])("THIRD-PARTY.txt has the notice of %s", (name, text) => {
  const sections = readNotices().split(/^(?=\S+ \d+\.\d+\.\d+$|PostgreSQL, )/m);
  expect(sections.find((section) => section.startsWith(`${name} `))).toContain(text);
});

test("THIRD-PARTY.txt names no path of the build machine, and no package that only renders pages", () => {
  expect(readNotices()).not.toContain(process.cwd());
  expect(readNotices()).not.toMatch(/^(?:shiki|typescript|feed) \d/m);
});

test("every published font is in the list of fonts that have a licence notice", () => {
  const fonts = listSiteFiles().filter((file) => /\.(?:woff2?|[ot]tf)$/.test(file));
  const names = fonts.map((file) => file.replace(/^.*\/([^.]+).*(\.\w+)$/, "$1$2"));
  expect(names.sort()).toEqual(siteFonts.map(({ name }) => name).sort());
});

test.each(["en", "ja"])("the licence page in %s links to THIRD-PARTY.txt", (language) => {
  const page = readSiteFile(`${language}/docs/license/index.html`).toString();
  expect(page).toContain(`href="${base}THIRD-PARTY.txt"`);
});
