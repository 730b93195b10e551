import { expect, test } from "vitest";
import { findSubject } from "./query.ts";

test.for([
  ["How do I install it?", "install"],
  ["what’s a hash chain", "hash chain"],
  ["when do I use FOR UPDATE", "FOR UPDATE"],
  ["why is it not decided", "not decided"],
  ["what does --to do", "--to"],
  ["what is it", "what is it"],
  ["記事を追加するには", "記事 追加"],
  ["Djangoで使えますか？", "Django"],
  ["書き込みスキューとは何ですか", "書き込みスキュー"],
  ["ざんだかを確認したい", "残高 確認"],
  ["使い方", "使い方"],
] as const)("the subject of the query %s is %s", ([query, subject]) => {
  expect(findSubject(query, (word) => word === "書き込みスキュー").join(" ")).toBe(subject);
});
