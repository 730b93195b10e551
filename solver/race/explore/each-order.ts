import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import { Undecided } from "../problem.ts";
import type { TakenTurn } from "../run/run-order.ts";
import type { Comparer, Explored, Graph, Run } from "./graph.ts";

type Growing = {
  readonly turns: Map<number, { readonly turn: TakenTurn; readonly next: Growing }>;
  end: RaceEnd | undefined;
};

/** Runs every order. This is the slow, simple oracle whose result `exploreClasses` must match byte for byte. */
export async function exploreEach(
  run: Run,
  runsMax: number,
  difference: Comparer["learn"],
): Promise<Explored> {
  const root: Growing = { turns: new Map(), end: undefined };
  let plan: readonly number[] = [];
  for (let runs = 1; ; runs += 1) {
    const choices: (readonly number[])[] = [];
    const ran = await run((at, able) => {
      choices[at] = able;
      return plan[at] ?? able[0] ?? -1;
    }, []).catch((error: unknown) => {
      if (error instanceof Undecided) return error.message;
      throw error;
    });
    if (typeof ran === "string") return { graph: graphOf(root), undecided: ran, runs };
    const { turns, end } = ran;
    const why = grow(root, turns, end, difference);
    if (why !== undefined) return { graph: graphOf(root), undecided: why, runs };
    const taken = turns.map(({ who }) => who);
    const at = choices.findLastIndex((able, turn) => able.at(-1) !== taken[turn]);
    if (at < 0) return { graph: graphOf(root), undecided: undefined, runs };
    if (runs >= runsMax)
      return { graph: graphOf(root), undecided: `${runs} orders were run`, runs };
    const able = choices[at] ?? [];
    plan = [...taken.slice(0, at), able[able.indexOf(taken[at] ?? -1) + 1] ?? -1];
  }
}

function grow(
  root: Growing,
  turns: readonly TakenTurn[],
  end: RaceEnd,
  difference: Comparer["learn"],
): string | undefined {
  let node = root;
  for (const turn of turns) {
    const known = node.turns.get(turn.who) ?? { turn, next: { turns: new Map(), end: undefined } };
    node.turns.set(turn.who, known);
    const why = known.turn === turn ? undefined : difference(known.turn, turn);
    if (why !== undefined) return why;
    node = known.next;
  }
  node.end = end;
  return undefined;
}

function graphOf({ turns, end }: Growing): Graph {
  const taken = [...turns].sort(([one], [other]) => one - other);
  return { end, turns: taken.map(([, { turn, next }]) => ({ turn, next: graphOf(next) })) };
}
