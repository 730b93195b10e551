import { expect, test } from "vitest";
import { omitRedundantCreations } from "./redundant-creations.ts";

const existing = new Set(["table\0visits", "table\0app\0visits", "table\0My Table", "index\0by_n"]);

test.for([
  ["create table if not exists visits (n int)", ""],
  ["CREATE /* ; */ TABLE IF NOT EXISTS App . Visits(t text default ';');", ""],
  ['create unlogged table if not exists "My Table" ()', ""],
  ["create unique index if not exists by_n on visits (n); drop table visits", " drop table visits"],
] as const)("the creation of an existing object is removed from: %s", ([text, rest]) => {
  expect(omitRedundantCreations(text, existing)).toBe(rest);
});

test.for([
  "create table visits ()",
  "create temp table if not exists visits ()",
  "create table if not exists other.visits ()",
  'create table if not exists "Visits" ()',
  "create schema if not exists visits",
  "select 'create table if not exists visits ()'",
])("any other statement is kept: %s", (text) => {
  expect(omitRedundantCreations(text, existing)).toBe(text);
});
