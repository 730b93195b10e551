import { expect, test } from "vitest";
import { checkNewName, parseTitle } from "./visible-text.ts";

test.each(["\u200b", "\u3164", "\u2800", "\u0301", "\u2060 \ufe0f"])(
  "%j is neither a title nor a new name",
  (text) => {
    expect(parseTitle(text)).toMatchObject({ error: { code: "title" } });
    expect(checkNewName(text, [])).toMatchObject({ error: { code: "name" } });
  },
);

test.each([
  ["Ann\u200b", "Ann", "name_taken"],
  ["Ann", "A\u00adnn", "name_taken"],
  ["Ann  Lee", "Ann\u00a0Lee", "name_taken"],
  ["\u0410nn", "Ann", "name_taken"],
  ["José", "Jose", undefined],
  ["Анна", "Anna", undefined],
  ["🍕", "🍔", undefined],
])("the new name %j beside %j has the problem %s", (name, other, code) => {
  const problem = checkNewName(name, [{ name: other }]);
  expect(problem?.ok === false ? problem.error.code : undefined).toBe(code);
});
