import { RaceProblem } from "../problem.ts";
import type { Judge } from "../race-level.ts";
import { isFromServer, type Observer } from "../run/session.ts";
import { fillMarks, findName, type Value } from "./marks.ts";
import { columnOf, type Read } from "./program.ts";
import type { RaceFile } from "./race-file.ts";

/** Returns a judge for a file's rules. As in a CHECK, false breaks a rule and null does not. */
export function rulesJudge(observer: Observer, { transactions, rules }: RaceFile): Judge {
  const names = transactions.map(({ name }) => name);
  /** By transaction: what it read when it last succeeded, which gives the nulls of a failed one their types. */
  const lastRead = new Map<number, Read>();
  return async ({ ended }) => {
    const readBy = (of: string, column: string, line: number): Value => {
      const who = names.indexOf(findName(names, of) ?? "");
      const end = ended[who];
      if (end?.ok === true) lastRead.set(who, end.returned as Read);
      const read = lastRead.get(who);
      if (read === undefined) return { text: null, type: undefined };
      const value = columnOf(read, column, `no statement of ${names[who]}`, line);
      return end?.ok === true ? value : { ...value, text: null };
    };
    const broken: number[] = [];
    for (const [at, { text, line }] of rules.entries()) {
      const filled = fillMarks(text, ({ of, column }) =>
        of === undefined ? undefined : readBy(of, column, line),
      );
      if (await isFalse(observer, filled, line)) broken.push(at);
    }
    return broken;
  };
}

/** Returns whether any row of a rule's result contains false. */
async function isFalse(observer: Observer, text: string, line: number): Promise<boolean> {
  const { rows, fields } = await observer
    .query<unknown[]>({ text, rowMode: "array" })
    .catch((error: unknown) => {
      throw isFromServer(error) ? new RaceProblem(error.message, line) : error;
    });
  const isOther = ([first]: readonly unknown[]) => first !== null && typeof first !== "boolean";
  if (fields.length === 0 || rows.some(isOther)) {
    throw new RaceProblem("a rule must return true or false", line);
  }
  return rows.some((row) => row.includes(false));
}
