import { expect, test } from "vitest";
import { readTransactionControl } from "./transaction-control.ts";

test.for([
  ["BEGIN;", "begin"],
  ["begin work", "begin"],
  ["START TRANSACTION ISOLATION LEVEL READ COMMITTED, READ WRITE NOT DEFERRABLE", "begin"],
  ["BEGIN TRANSACTION READ\nONLY;", "begin read only"],
  ["; ;End transaction and no chain -- done", "commit"],
  ["/* a /* nested */ comment */ commit", "commit"],
  ["-- a line\rcommit", "commit"],
  ["commit/**/work", "commit"],
  ["abort", "rollback"],
  ['ROLLBACK WORK TO SAVEPOINT "a b"', "rollback to"],
  ["release savepoint sp1", "none"],
  ["SET TRANSACTION ISOLATION LEVEL READ COMMITTED", "none"],
  ["select 'commit'", "none"],
  ["/* commit /* */ commit */ select", "none"],
  ["prepare commit_order as select 1", "none"],
  ["", "none"],
] as const)("reads %j as %s", ([sql, control]) => {
  expect(readTransactionControl(sql)).toBe(control);
});

test.for([
  ["begin isolation level serializable", "is read committed"],
  ["set transaction read only, isolation level repeatable /**/ read", "is read committed"],
  ["commit and chain", "plain BEGIN"],
  ["rollback and chain", "plain BEGIN"],
  ["commit prepared 'a'", "plain BEGIN"],
  ["prepare /**/ transaction 'a'", "plain BEGIN"],
  ["begin; delete from orders; commit", "its own query"],
] as const)("refuses %j", ([sql, message]) => {
  expect(() => readTransactionControl(sql)).toThrow(message);
});
