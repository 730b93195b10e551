import { RaceProblem } from "../problem.ts";
import type { Judge } from "../race-level.ts";
import { isFromServer, type Observer } from "../run/session.ts";
import { fillMarks, findName, type Value } from "./marks.ts";
import { columnOf, type Read } from "./program.ts";
import type { RaceFile } from "./race-file.ts";

export type RulesJudge = {
  readonly judge: Judge;
  /** Names the rules that have returned nothing but nulls. */
  readonly notes: () => readonly string[];
};

/** Returns a judge for a file's rules. As in a CHECK, false in any row breaks a rule, and null does not. */
export function rulesJudge(
  observer: Observer,
  names: readonly string[],
  rules: RaceFile["rules"],
): RulesJudge {
  const checked = rules.map(() => false);
  /** By transaction: what it read when it last succeeded, which gives the nulls of a failed one their types. */
  const lastRead = new Map<number, Read>();
  const judge: Judge = async ({ ended }) => {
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
      const rows = await rowsOf(observer, filled, line);
      checked[at] ||= rows.length === 0 || rows.some(([first]) => first !== null);
      if (rows.some((row) => row.includes(false))) broken.push(at);
    }
    return broken;
  };
  const notes = () =>
    rules
      .filter((_, at) => !checked[at])
      .map(({ name }) => `The rule "${name}" is null in every interleaving, so it checks nothing.`);
  return { judge, notes };
}

async function rowsOf(observer: Observer, text: string, line: number): Promise<unknown[][]> {
  const { rows, fields } = await observer
    .query<unknown[]>({ text, rowMode: "array" })
    .catch((error: unknown) => {
      throw isFromServer(error) ? new RaceProblem(error.message, line) : error;
    });
  const isOther = ([first]: readonly unknown[]) => first !== null && typeof first !== "boolean";
  if (fields.length === 0 || rows.some(isOther)) {
    throw new RaceProblem("a rule must return true or false", line);
  }
  return rows;
}
