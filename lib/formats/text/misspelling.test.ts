import { expect, test } from "vitest";
import { isMisspelling } from "./misspelling.ts";

const toPairs = (text: string) => text.split(" ").map((pair) => pair.split(":"));

test.each([
  ["case", "Rule:rule RULE:rule batchmax:batchMax asof:asOf Log:log"],
  ["separators", "key_column:keyColumn ids-table:idsTable AS_OF:asOf"],
  ["number", "rules:rule writes:write rate:rates entries:entry amount_fields:amountField"],
  ["a plural inside", "idTable:idsTable stepMax:stepsMax"],
  ["swapped letters", "rlue:rule ruel:rule urle:rule dtae:date fro:for preveiw:preview"],
  ["a missing letter", "rul:rule wrte:write stict:strict gues:guess canceled:cancelled"],
  ["a doubled letter", "rulle:rule datee:date writte:write"],
  ["a letter of a long name", "isolatoon:isolation ammount:amount prewiew:preview stritct:strict"],
])("a key that differs from a name in %s is a misspelling", (_, pairs) => {
  expect(toPairs(pairs).filter(([key = "", name = ""]) => !isMisspelling(key, name))).toEqual([]);
});

test.each([
  ["another short word", "data:date role:rule stage:state status:state model:mode writer:write"],
  ["another first letter", "review:preview payout:layout sentry:entry code:mode rate:date"],
  ["two letters away", "account:amount number:member source:force locale:scale guests:guess"],
  ["one or two letters long", "id:at ta:at al:all t:to"],
  ["private", "_rule:rule"],
])("a key that is %s is not a misspelling", (_, pairs) => {
  expect(toPairs(pairs).filter(([key = "", name = ""]) => isMisspelling(key, name))).toEqual([]);
});
