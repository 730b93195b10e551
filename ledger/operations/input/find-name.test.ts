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
])("for a preview, findName resolves %j to: %s", (input, expected) => {
  const result = findName(input, { candidates, scope: "Trip", guess: true, rejectsTypos: true });
  expect(result.ok ? result.value.name : result.error.message).toBe(expected);
});

test.each(["Jo", "jonas", "Jonás"])(
  "without a preview, %j is unknown, and the error suggests Jonas",
  (input) => {
    expect(findName(input, { candidates, scope: "Trip" })).toMatchObject({
      error: { code: "unknown_name", message: expect.stringContaining("did you mean Jonas?") },
    });
  },
);

test("findName accepts the closest name and reports the guess if guessing is allowed", () => {
  const guesses: string[] = [];
  const onGuess = (input: string, name: string) => guesses.push(`${input}: ${name}`);
  expect(findName("Jonsa", { candidates, scope: "Trip", guess: true, onGuess })).toMatchObject({
    ok: true,
  });
  expect(findName("Jonas", { candidates, scope: "Trip", guess: true, onGuess })).toMatchObject({
    ok: true,
  });
  expect(findName("Zoë", { candidates, scope: "Trip", guess: true, onGuess })).toMatchObject({
    ok: false,
  });
  expect(guesses).toEqual(["Jonsa: Jonas"]);
});

test.each([
  ["Jnoas", ["Jonas"], "Jonas"],
  ["Nia", ["Mia", "Ina"], "Ina"],
  ["Mratni", ["Martin"], undefined],
  ["Mratim", ["Martin"], undefined],
  ["Work", ["Beach 🏖"], undefined],
])("findName guesses that %j among %j is %s", (input, names, expected) => {
  const search = { candidates: names.map((name) => ({ id: `#${name}`, name })), scope: "Trip" };
  const match = findName(input, { ...search, guess: true });
  expect(match.ok ? match.value.name : undefined).toBe(expected);
});

test.each([
  // The input, the names, and the rules under which it matches the first name.
  ["user-4", ["user-42", "user-7"], "command"],
  ["user_a", ["user_ab"], "command"],
  ["ann@example.co", ["ann@example.com"], "command"],
  ["ann", ["ann@example.com"], "command"],
  ["4", ["42"], "command"],
  ["Flat 1", ["Flat 12"], "command"],
  ["１", ["Flat １２"], "command"],
  ["Room 1", ["Room 1.5"], "command"],
  ["Flat", ["Flat 12"], "command library"],
  ["Flat 12", ["Flat 12 North"], "command library"],
  ["jo", ["Jonas"], "command library"],
  ["Anne-Marie", ["Anne-Marie Roy"], "command library"],
  ["roy", ["Anne-Marie Roy"], "command library"],
  ["Bea", ["Bea Lind-Sato"], "command library"],
  ["user-4", ["user-4 (Kit)"], "command library"],
  ["user-4", ["user-42 (Kit)"], "command"],
  ["Anne", ["Anne-Marie Roy"], "command"],
  ["USER-4", ["user-4", "user-42"], "command library"],
  ["user-4", ["user-4", "user-42"], "command library exact"],
  ["Ann", ["Anna", "Ann-Marie"], ""],
])("%j among %j matches under the rules: %s", (input, names, expected) => {
  const search = { candidates: names.map((name) => ({ id: `#${name}`, name })), scope: "Trip" };
  for (const guess of [false, true]) {
    for (const rule of ["command", "library", "exact"] as const) {
      const match = findName(input, { ...search, rule, guess });
      const applied = rule === "command" && !guess ? "exact" : rule;
      expect(match.ok && match.value.name, rule).toBe(expected.includes(applied) && names[0]);
    }
  }
});
