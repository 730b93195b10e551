import { expect, test } from "vitest";
import { findName } from "./find-name.ts";

const people = ["Ana María", "Ann", "Anna", "Jonas", "Mia", "Mia"];
const among = people.map((name, at) => ({ id: `id-${at}`, name }));

test.each([
  ["Jonas", "Jonas"],
  ["jo", "Jonas"],
  [" Jonas ", "Jonas"],
  ["Ann", "Ann"],
  ["ANNA", "Anna"],
  ["maria", "Ana María"],
  ["ana maria", "Ana María"],
  ["id-5", "Mia"],
  ["An", '"An" is ambiguous: it could be Ana María or Ann or Anna'],
  ["Mia", '"Mia" is ambiguous: it could be Mia (id-4) or Mia (id-5)'],
  ["Jonsa", 'there is no "Jonsa" in Trip; did you mean Jonas?'],
  ["Zoë", 'there is no "Zoë" in Trip: choose from Ana María, Ann, Anna, Jonas, Mia and Mia'],
  ["", 'there is no "" in Trip: choose from Ana María, Ann, Anna, Jonas, Mia and Mia'],
])("%j is %s", (typed, found) => {
  const result = findName(typed, { among, within: "Trip" });
  expect(result.ok ? result.value.name : result.problem.message).toBe(found);
});

test("the nearest name is taken where that is told", () => {
  const told: string[] = [];
  const guessing = (typed: string, name: string) => told.push(`${typed}: ${name}`);
  expect(findName("Jonsa", { among, within: "Trip", guessing })).toMatchObject({ ok: true });
  expect(findName("Jonas", { among, within: "Trip", guessing })).toMatchObject({ ok: true });
  expect(findName("Zoë", { among, within: "Trip", guessing })).toMatchObject({ ok: false });
  expect(told).toEqual(["Jonsa: Jonas"]);
});
