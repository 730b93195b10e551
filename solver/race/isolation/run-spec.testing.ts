import { inDatabase } from "../run/database.ts";
import { runOrder, type TakenTurn } from "../run/run-order.ts";
import { connect } from "../run/session.ts";
import { type Call, isBegin } from "../run/side.ts";
import { openWorld, type World } from "../run/world.ts";
import type { IsolationSpec, SpecSession } from "./read-spec.testing.ts";

/** Runs each permutation and tells what happened, in the words of `readExpected`. */
export function runSpec(
  folder: string,
  { setup, sessions, permutations }: IsolationSpec,
): Promise<readonly (readonly string[])[]> {
  return inDatabase(folder, async (place) => {
    const client = await connect(place);
    // One by one: some of them allow no transaction around them.
    for (const each of setup) await client.query(each);
    await client.end();
    const world = await openWorld(place, { sides: sessions.length });
    try {
      const told: (readonly string[])[] = [];
      for (const each of permutations) told.push(await runPermutation(world, sessions, each));
      return told;
    } finally {
      await world.close();
    }
  });
}

async function runPermutation(
  world: World,
  sessions: readonly SpecSession[],
  permutation: readonly string[],
): Promise<readonly string[]> {
  const owner = (step: string) =>
    sessions.findIndex(({ steps }) => steps.some(({ name }) => name === step));
  const sqlOf = (step: string) =>
    sessions.flatMap(({ steps }) => steps).find(({ name }) => name === step)?.sql ?? "";
  /** What only opens a transaction is no turn. */
  const wanted = permutation.filter((step) => !isBegin(sqlOf(step)));
  let isReady: boolean[] = [];
  let isInvalid = false;
  let at = 0;
  const calls = sessions.map(
    ({ name, setup }, place): Call => ({
      name,
      run: async (connect) => {
        const { query } = await connect();
        if (setup !== "") await query({ text: setup });
        for (const step of permutation.filter((it) => owner(it) === place)) {
          // A refused step does not end its session.
          await query({ text: sqlOf(step) }).catch((error: unknown) => {
            if (!(error instanceof Error && "code" in error)) throw error;
          });
        }
      },
    }),
  );
  const own: (string | undefined)[] = [];
  const choose = (turn: number, able: readonly number[]): number => {
    if (turn === 0) {
      [at, own.length, isReady] = [
        0,
        0,
        sessions.map(({ setup }) => setup === "" || isBegin(setup)),
      ];
    }
    const preparing = isReady.indexOf(false);
    if (preparing >= 0) {
      isReady[preparing] = true;
      own.push(undefined);
      return preparing;
    }
    const step = wanted[at] ?? "";
    at += 1;
    own.push(step);
    if (able.includes(owner(step))) return owner(step);
    isInvalid = true;
    return able[0] ?? -1;
  };
  const options = { level: "read committed", choose, known: [], connectionsMax: 10 } as const;
  const { turns } = await runOrder(world, calls, options);
  return isInvalid ? ["invalid"] : eventsOf(turns, own).toSorted();
}

function eventsOf(
  turns: readonly TakenTurn[],
  steps: readonly (string | undefined)[],
): readonly string[] {
  const current = new Map<number, string>();
  return turns.flatMap(({ who, answers }, turn) => {
    const step = steps[turn];
    if (step === undefined) return [];
    current.set(who, step);
    const events = answers.flatMap(([whose, answer]) => [
      `${current.get(whose)}${whose === who ? "" : " goes on"}`,
      ...("refused" in answer ? [answer.message] : []),
    ]);
    return answers.some(([whose]) => whose === who) ? events : [`${step} waits`, ...events];
  });
}
