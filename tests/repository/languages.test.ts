import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { defaultLanguage, languages } from "@receipts/formats/site/languages.ts";
import { expect, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";

/**
 * The files outside the translation catalogues that may mention the code of a translated language, each with its
 * reason.
 */
const exceptions = {
  "lib/formats/site/languages.ts": "defines the list",
  "scripts/pages/axe.ts": "loads ICU's Japanese dictionary",
  "scripts/pages/page-kinds.ts": "lists the sample pages that are measured",
  "site/i18n/benchmark-titles.ts": "is an input of a recorded run, so it does not use the loader",
};

const listFiles = (...patterns: string[]) =>
  globSync(patterns, { cwd: inRoot() }).map((file) => file.replaceAll(path.sep, "/"));
const read = (file: string) => readFileSync(inRoot(file), "utf8");

test("no source outside the catalogues names a translated language or compares with a language code", () => {
  const translated = languages.filter((language) => language !== defaultLanguage).join("|");
  // Matches a language code that is used as a string, path segment, regular expression alternative, selector, property
  // or key.
  const languageCodePattern = new RegExp(
    `["'\`/|(](?:${translated})["'\`/|)]|\\.(?:${translated})\\b(?!-)|[{,] (?:${translated})(?::| \\})|^ *(?:${translated}):|[=!]== "${defaultLanguage}"`,
    "m",
  );
  const offenders = listFiles(
    "{site,scripts,lib/formats/site}/**/*.{ts,astro,mjs,css}",
    "astro.config.mjs",
  )
    .filter((file) => !file.endsWith(".test.ts"))
    .filter((file) => !languages.some((language) => file.startsWith(`site/i18n/${language}/`)))
    .filter((file) => languageCodePattern.test(read(file)));
  expect(offenders.sort()).toEqual(Object.keys(exceptions));
});

test("every module of a catalogue is loaded, so a misspelled file name cannot fall back to English", () => {
  const modules = listFiles("site/i18n/*/*.ts").filter((file) =>
    /^(?:export )?const messages\b/m.test(read(file)),
  );
  const loaders = listFiles(`site/i18n/${defaultLanguage}/*.ts`).map(read).join("");
  expect(modules).not.toEqual([]);
  expect(
    modules.filter(
      (file) => !loaders.includes(`importTranslations("${path.basename(file, ".ts")}")`),
    ),
  ).toEqual([]);
});

/** Variants that have appeared in Japanese text, each with the term that the manuals use for that concept. */
const japaneseVariants = [
  ["既定", "デフォルト"],
  ["下限と上限|上限[とや]下限", "限度"],
  ["ヘッドルーム", "余裕"],
  ["実行記録", "実行 or レシート"],
  ["検算", "検証"],
  ["レイテンシ(?!ー)", "レイテンシー"],
  ["規則", "ルール"],
  ["送金", "振替"],
  ["呼び出し側", "呼び出し元"],
  ["待避", "退避"],
  ["貸し?倒れ", "帳消し"],
  ["打ち消し", "逆仕訳"],
  ["カラム", "列"],
  ["一意キー", "一意制約"],
  ["アドバイザリロック|勧告的ロック", "アドバイザリーロック"],
  ["ノンリピータブルリード", "反復不能読み取り"],
  ["コンシューマ(?!ー)", "コンシューマー"],
] as const;

test("Japanese articles, messages and run titles use the terms of the manuals", () => {
  // Search synonyms keep the variants on purpose.
  const files = listFiles("content/*/ja/*.mdx", "site/i18n/ja/*.ts", "deploy-manifest.json").filter(
    (file) => !file.endsWith("search-terms.ts"),
  );
  expect(files.length).toBeGreaterThan(1);
  const problems = files.flatMap((file) => {
    const text = read(file);
    return japaneseVariants.flatMap(([variant, term]) =>
      (text.match(new RegExp(variant, "g")) ?? []).map((it) => `${file}: write ${term}, not ${it}`),
    );
  });
  expect(problems).toEqual([]);
});
