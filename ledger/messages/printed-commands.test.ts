import { expect, test } from "vitest";
import { type CommandScope, scopeHints } from "./printed-commands.ts";

const flat = { group: "Our flat", data: "flat" };

test.each<[string, CommandScope, string?]>([
  ["evenly delete 1", flat, "evenly delete 1 --group 'Our flat' --data flat"],
  ["undo 2", flat, "evenly undo 2 --group 'Our flat' --data flat"],
  ["evenly undo", { database: "postgres://ann:secret@db/flat" }, "evenly undo --database URL"],
  ["evenly log", { group: "-1" }, "evenly log --group=-1"],
  ["evenly group add", flat, "evenly group add 'Our flat' NAMES --data flat"],
  ["evenly group add 'Ann'\\''s' Bea", flat, "evenly group add 'Ann'\\''s' Bea --data flat"],
  ["evenly parked retry 7", flat, "evenly parked retry 7 --data flat"],
  ["evenly rebuild-balances", flat, "evenly rebuild-balances --data flat"],
  ["evenly migrate --data FOLDER", flat],
  ["evenly restore", flat],
  ["deliver", flat],
  ["undo 2", {}],
])("the hint %j of a command with %j is printed as %j", (hint, scope, expected = hint) => {
  expect(scopeHints(`run \`${hint}\`, and don't wait`, scope)).toBe(
    `run \`${expected}\`, and don't wait`,
  );
});
