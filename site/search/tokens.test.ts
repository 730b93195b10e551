import { expect, test } from "vitest";
import { tokenizeQuery, tokenizeText } from "./tokens.ts";

test.each([
  ["Two Withdrawals, one", "two withdrawals one", "two withdrawals one"],
  ["pg_snapshot_xmin", "pg_snapshot_xmin", "pg_snapshot_xmin"],
  ["ＩＳＯ 4217", "iso 4217", "iso 4217"],
  ["口座の残高", "口座 座の の残 残高 高", "口座 座の の残 残高"],
  ["鍵", "鍵", "鍵"],
  ["SQLの鍵", "sql の鍵 鍵", "sql の鍵"],
  ["フィード", "フィ ィー ード ド", "フィ ィー ード"],
  ["— · …", "", ""],
])('splits "%s" into index terms and query terms', (text, indexTerms, queryTerms) => {
  expect(tokenizeText(text).join(" ")).toBe(indexTerms);
  expect(tokenizeQuery(text).join(" ")).toBe(queryTerms);
});
