import { expect, test } from "vitest";
import { findName } from "./find-name.ts";

const people = ["Ana María", "Ann", "Anna", "Jonas", "Mia", "Mia"];
const candidates = people.map((name, index) => ({ id: `id-${index}`, name }));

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
])("findName resolves %j to: %s", (input, expected) => {
  const result = findName(input, { candidates, scope: "Trip" });
  expect(result.ok ? result.value.name : result.error.message).toBe(expected);
});

test("findName accepts the closest name and reports the guess if it is given an onGuess callback", () => {
  const guesses: string[] = [];
  const onGuess = (input: string, name: string) => guesses.push(`${input}: ${name}`);
  expect(findName("Jonsa", { candidates, scope: "Trip", onGuess })).toMatchObject({ ok: true });
  expect(findName("Jonas", { candidates, scope: "Trip", onGuess })).toMatchObject({ ok: true });
  expect(findName("Zoë", { candidates, scope: "Trip", onGuess })).toMatchObject({ ok: false });
  expect(guesses).toEqual(["Jonsa: Jonas"]);
});
