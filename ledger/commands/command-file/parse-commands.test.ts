import { expect, test } from "vitest";
import { runEvenlyWith } from "../../testing/evenly.ts";
import { splitLines } from "./split-lines.ts";

/** Returns the message of a command that must be refused before a database is opened. */
async function getRefusal(text: string, args = ["balances"]) {
  const open = () => Promise.reject(new Error("a database was opened"));
  const files = [{ name: "a.txt", text }];
  const { status, err } = await runEvenlyWith({ open, files }, [...args, "--commands", "a.txt"]);
  expect(status).toBe(2);
  return err;
}

test.for<[string, string[]]>([
  [`add "Ann's #1 cake" 3 # a comment`, ["add", "Ann's #1 cake", "3"]],
  [`evenly  add 'A "B"' $12 --paid="Mary Ann"`, ["add", 'A "B"', "$12", "--paid=Mary Ann"]],
  ["add\u3000“Green tea” C# *", ["add", "Green tea", "C#", "*"]],
])("the line %s has the words %j", ([line, words]) => {
  expect(splitLines("a.txt", line).map((it) => it.words)).toEqual([words]);
});

test.for([
  ["add Tea 3 EUR --paid Ann", "the first entry needs a complete date"],
  ["add Tea 3 EUR --paid Ann --date yesterday", "the first entry needs a complete date"],
  ["add Tea 3 EUR --paid Ann --date 2026-02-30", '"2026-02-30" is not a valid date'],
  ["add Ann's 3 EUR --paid Ann", "a quote is not closed"],
  ['add "A \\"B\\"" 3 EUR --paid Ann', "a backslash escapes nothing"],
  ["add Tea 3 EUR \\", "a backslash escapes nothing"],
  ["add Tea 3 EUR", "add: missing required option --paid"],
  ["backup copy.tar", '"backup" is not a command of a command file'],
  ["group", "the command is incomplete"],
  ["group list", "this command changes nothing"],
  ["settle-up", "this command changes nothing"],
  ["undo --help", "this command changes nothing"],
  ["undo --data stored", "a line changes only the file's own ledger. Remove --data"],
  ["undo --database postgres:///a", "a line changes only the file's own ledger. Remove --database"],
] as const)("the line %s is refused with its number", async ([line, message]) => {
  expect(await getRefusal(`group add Flat Ann Bea\n\n${line}`)).toContain(`a.txt:3: ${message}`);
});

test.for([
  ["balances --data stored", "remove --database and --data"],
  ["balances --database postgres:///a", "remove --database and --data"],
  ["balances --events a.txt", "not both"],
  ["settle-up --record --yes", "--record needs a stored ledger"],
] as const)("%s is refused with a command file", async ([command, message]) => {
  expect(await getRefusal("group add Flat Ann Bea", command.split(" "))).toContain(message);
});

test("a file without commands is refused", async () => {
  expect(await getRefusal("# Nothing yet.\n")).toContain("a.txt has no commands");
});
