import { expect, test } from "vitest";
import { findStyleProblems } from "./style-rules.ts";

const check = (text: string, name = "planted") =>
  findStyleProblems(
    new Map([
      ["site/styles/tokens.css", ":root { --ink: black; } .race { --lane: 4rem; }"],
      [`site/styles/${name}.css`, text],
    ]),
  );

test.each([
  ["a plain word", ".outbox {}"],
  ["a tag", "button {}"],
  ["an attribute", '[data-file="a.race"] {}'],
  ["a word below an attribute", "[data-outdated] .chart {}"],
  ["a word below :root", ":root .chart {}"],
  ["a word below the page's text", ".prose .chart {}"],
  ["a shared control", ".go {}"],
  ["a shared class", ".mark {}"],
  ["one selector of a list", ".race .turn, .turn {}"],
  ["one choice of :is()", ":is(.race, :where(.turn)) b {}"],
  ["a root that is only negated", "li:not(:is(.race)) {}"],
  ["a root that is only a condition", "body:has(.race) .turn {}"],
  ["a nested rule that leaves its root", ".race { body:has(&) .turn {} }"],
  ["a word in two conditional rules", "@media print { @supports (color: red) { .turn {} } }"],
])("the style check rejects %s in a widget's file", (_, text) => {
  expect(check(`\n${text}`)).toEqual([
    expect.stringMatching(/^site\/styles\/planted.css:2: ".+" can match anywhere/),
  ]);
});

test.each([
  ["another widget's variable", ".forgeries { height: var(--lane); }", "planted"],
  ["a widget's variable in a shared control", ".go { height: var(--lane); }", "widgets"],
  ["a variable that only one of two roots has", ".race, .ways { top: var(--lane); }", "planted"],
  ["an undeclared variable in a fallback", ".ways { top: var(--top, var( --lane )); }", "planted"],
  [
    "an undeclared variable in a nested query",
    ".ways { @media print { top: var(--lane); } }",
    "planted",
  ],
  ["the variable of another tag", "p { --lane: 0; } a { top: var(--lane); }", "base"],
])("the style check rejects %s", (_, text, name) => {
  expect(check(text, name)).toEqual([expect.stringContaining(":1: --lane is not declared")]);
});

test.each([
  [":where(.race) { .turn { height: var(--lane); color: var(--ink); } }", "planted"],
  ["audit-here .go, .new-widget button { height: var(--lane, 0); }", "planted"],
  ["@keyframes fade { from { opacity: 0; } }", "planted"],
  ["button, .mark {}", "base"],
  ["button.go {}", "widgets"],
])("the style check accepts `%s` in %s.css", (text, name) => {
  expect(check(text, name)).toEqual([]);
});
