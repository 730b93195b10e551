import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { getNoteText } from "../common/note.ts";
import { readPastedOption } from "./judge.testing.ts";
import { getLoserHint } from "./loser-notes.ts";
import {
  declareConflicts,
  isPassing,
  returnOrThrow,
  type SimulatedCall,
  simulateRace,
} from "./simulated-race.testing.ts";

const createError = (message: string, fields?: object) => Object.assign(new Error(message), fields);

test.for<[string, () => unknown, string]>([
  ["null", () => null, "null"],
  [
    "a nested sentence with an id",
    () => ({ body: { error: `The page has changed (${randomUUID()})` } }),
    "{ body: { error: /The page has changed/ } }",
  ],
  [
    "an error with a status",
    () => createError("Request failed", { status: 409 }),
    "{ status: 409 }",
  ],
  [
    "an error that starts with a line break",
    () => createError('\nInvalid `prisma.page.update()` invocation:\n\n\nNo "page" was found.'),
    '"No \\"page\\" was found."',
  ],
])(
  "the line that is printed for a loser with %s makes its race pass, and a trace still fails",
  async ([, onLost, item]) => {
    const edit =
      (leavesTrace: boolean): SimulatedCall =>
      (slot, name) => {
        if (slot.saveIfUnchanged(`${slot.seen} ${name}`)) return { ok: true };
        if (leavesTrace) slot.save("trace");
        return returnOrThrow(onLost());
      };
    const failure = await simulateRace(edit(false));
    expect(isPassing(failure)).toBe(false);
    const notes = getLoserHint(failure?.losers ?? [], undefined);
    const line = `  conflicts: [${item}]`;
    expect(notes.map((note) => getNoteText(note).split("\n").at(-1))).toEqual([line]);
    const pasted = declareConflicts(readPastedOption(line).conflicts);
    expect(await simulateRace(edit(false), { ...pasted, isStrict: true })).toBeUndefined();
    const traced = await simulateRace(edit(true), pasted);
    expect(isPassing(traced)).toBe(false);
    expect(traced?.notes?.join()).toContain("must leave no trace");
  },
);

/** Returns a call that throws an error with the `early` fields if its check fails, and with the `late` ones if its write does. */
const signUp =
  (early: object, late: object): SimulatedCall =>
  (slot) => {
    if (slot.seen !== "free") throw createError("Request failed", early);
    if (slot.saveIfUnchanged("kim")) return "created";
    throw createError("Request failed", late);
  };

test("an error with another code does not pass for the usual one", async () => {
  const call = signUp({ code: "TAKEN" }, { code: "UNKNOWN" });
  expect(await simulateRace(call)).toMatchObject({
    harm: "error",
    losers: [{ item: '{ code: "UNKNOWN" }' }],
  });
});
