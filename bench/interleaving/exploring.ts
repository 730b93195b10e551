import { compile } from "../../solver/bosatsu/compile.ts";
import { modelOf } from "../../solver/interleaving/check.ts";
import { exploreGroups } from "../../solver/interleaving/explore.ts";
import { judge } from "../../solver/interleaving/judge.ts";
import { type Found, type Part, paired, type Sample } from "../harness/part.ts";
import { inTurnsByClock } from "../harness/timing.ts";
import { type Case, counter, outbox } from "./cases.ts";
import { withSpin } from "./spin.ts";

const spin = {
  en: "SPIN's compiled verifier, without reduction",
  ja: "SPIN のコンパイル済み検証器（半順序簡約なし）",
};

const besideSpin = { unit: "ms", better: "less", reference: spin } as const;

/**
 * Measures exploring in a warm process, with verdicts, exact counts and schedules, beside a run of SPIN's
 * verifier on the same model in Promela. Neither time includes compiling the model.
 */
export const exploringPart: Part = {
  name: "exploring",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "interleaving/outbox-five",
      title: {
        en: "`yichus interleave`: an outbox with 5 writers and a relay",
        ja: "書き手 5 件とリレーのアウトボックス",
      },
      ...besideSpin,
      target: { of: "ratio", limit: 10 },
    },
    {
      id: "interleaving/outbox-six",
      title: {
        en: "`yichus interleave`: an outbox with 6 writers and a relay",
        ja: "書き手 6 件とリレーのアウトボックス",
      },
      ...besideSpin,
      target: { of: "value", limit: 5000 },
    },
    {
      id: "interleaving/seven-different",
      title: {
        en: "`yichus interleave`: 7 distinct operations of 3 steps",
        ja: "3 ステップの操作 7 件（すべて違う）",
      },
      ...besideSpin,
      target: { of: "ratio", limit: 1 },
    },
  ],
  curves: [
    {
      id: "interleaving/operations",
      title: { en: "Exploring interleavings", ja: "インターリービングの探索" },
      along: {
        en: "distinct operations of 3 steps",
        ja: "3 ステップの操作の数（すべて違う）",
      },
      unit: "ms",
      series: [
        { en: "yichus", ja: "yichus" },
        { en: "SPIN", ja: "SPIN" },
      ],
    },
  ],
  async measure(rounds): Promise<Found> {
    // The first two rounds warm the process up.
    const five = (await timesOf(outbox(5), rounds + 2)).slice(2);
    const six = await timesOf(outbox(6), rounds);
    const line = new Map<number, readonly Sample[]>();
    for (const size of [4, 5, 6, 7]) line.set(size, await timesOf(counter(size), rounds));
    return {
      figures: {
        "interleaving/outbox-five": five,
        "interleaving/outbox-six": six,
        "interleaving/seven-different": line.get(7) ?? [],
      },
      curves: {
        "interleaving/operations": (["value", "reference"] as const).map((way) =>
          [...line].map(([at, times]) => ({ at, values: times.map((time) => time[way]) })),
        ),
      },
    };
  },
};

/** Measures one case. Throws when a verdict, the count of interleavings or the number of states is wrong. */
async function timesOf(each: Case, rounds: number): Promise<readonly Sample[]> {
  const compilation = compile(each.sources);
  if (compilation.failed) throw new Error("the benchmark's program does not compile");
  const states = { ours: 0, spin: 0 };
  const explore = (): void => {
    // A model keeps its positions and values, so each round loads a new one.
    const model = modelOf(compilation, each.sources, each.scenario);
    const exploration = exploreGroups(model, Number.MAX_SAFE_INTEGER);
    const { judgements, interleavings } = judge(model, exploration);
    const verdicts = judgements.map(({ verdict }) => verdict);
    if (interleavings !== each.interleavings || verdicts.some((verdict) => verdict !== "holds")) {
      throw new Error(`${each.promela}: ${interleavings} interleavings, ${verdicts.join(", ")}`);
    }
    states.ours = exploration.groups.reduce((sum, { graph }) => sum + graph.nodes, 0);
  };
  const [values, references] = await withSpin(each, (verify) => {
    const reference = (): void => {
      states.spin = verify();
    };
    return inTurnsByClock([explore, reference], rounds);
  });
  if (each.isReduced ? states.ours >= states.spin : states.ours !== states.spin) {
    throw new Error(`${each.promela}: ${states.ours} states, ${states.spin} in SPIN`);
  }
  return paired(values, references);
}
