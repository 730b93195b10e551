import { compile } from "../../solver/bosatsu/compile.ts";
import type { Source } from "../../solver/bosatsu/tree/source.ts";
import { type Found, type Part, paired } from "../harness/part.ts";
import { inTurns } from "../harness/timing.ts";

const lines = 5000;

/** Measures the front end on packages that differ only in length, with the library already compiled. */
export const compilingPart: Part = {
  name: "compiling",
  figures: [
    {
      id: "language/long-package",
      title: { en: "type-checking a 5,000-line package", ja: "5,000 行のパッケージの検査" },
      unit: "s",
      better: "less",
      reference: { en: "four 1,250-line packages", ja: "1,250 行のパッケージ四つ" },
      target: { of: "value", limit: 2 },
    },
  ],
  measure(rounds): Found {
    const packages = [lines, lines / 4].map((size) => [longPackage(size)]);
    const [whole, quarter] = inTurns(packages.map(checking), rounds);
    return {
      figures: {
        "language/long-package": paired(
          whole?.map((ms) => ms / 1000),
          quarter?.map((ms) => (4 * ms) / 1000),
        ),
      },
    };
  },
};

function checking(sources: readonly Source[]): () => void {
  return () => {
    const { failed, problems } = compile(sources);
    if (failed) throw new Error(`${sources[0]?.path} does not compile: ${problems[0]?.code}`);
  };
}

/** Returns a package of typical definitions, eleven lines each, where each uses the one before. */
function longPackage(length: number): Source {
  const definitions = Array.from({ length: Math.floor((length - 4) / 11) }, (_, at) => {
    const before = at === 0 ? "n.add(1)" : `step${at - 1}(n)`;
    return `enum Shape${at}: Round${at}(radius: Int), Square${at}(side: Int, name: String)

def step${at}(n: Int) -> Int:
  shapes = [Round${at}(n), Square${at}(${before}, "s"), *[Round${at}(m) for m in range(3)]]
  sizes = shapes.map_List(shape ->
    (match shape:
      case Round${at}(radius) if cmp_Int(radius, 0) matches GT: (radius, "round")
      case Round${at}(_): (0, "none")
      case Square${at}(side, name): (side, name)))
  sizes.foldl_List(0, (sum, (size, name)) -> sum.add(size).add(length_String(name)))
`;
  });
  const last = definitions.length - 1;
  const text = `package Bench/Long\n\nexport (step${last})\n\n${definitions.join("\n")}`;
  return { path: "long.bosatsu", text };
}
