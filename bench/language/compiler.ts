import { compile } from "../../solver/bosatsu/compile.ts";
import type { Source } from "../../solver/bosatsu/tree/source.ts";
import { type BenchmarkDefinition, type Measurements, pairSamples } from "../harness/definition.ts";
import { timeAlternating } from "../harness/timing.ts";

const lineCount = 5000;

/** Measures the compiler front end on packages that differ only in length. The standard library is already compiled. */
export const compilerBenchmark: BenchmarkDefinition = {
  name: "compiling",
  figures: [
    {
      id: "language/long-package",
      title: { en: "type-checking a 5,000-line package", ja: "5,000 行のパッケージの検査" },
      unit: "s",
      better: "less",
      reference: { en: "four 1,250-line packages", ja: "1,250 行のパッケージ4つ" },
      target: { of: "value", limit: 2 },
    },
  ],
  measure(rounds): Measurements {
    const packages = [lineCount, lineCount / 4].map((size) => [generatePackage(size)]);
    const [fullTimes, quarterTimes] = timeAlternating(packages.map(createCompileTask), rounds);
    return {
      figures: {
        "language/long-package": pairSamples(
          fullTimes?.map((ms) => ms / 1000),
          quarterTimes?.map((ms) => (4 * ms) / 1000),
        ),
      },
    };
  },
};

function createCompileTask(sources: readonly Source[]): () => void {
  return () => {
    const { failed, problems } = compile(sources);
    if (failed) throw new Error(`${sources[0]?.path} does not compile: ${problems[0]?.code}`);
  };
}

/** Generates a package of typical definitions. Each is eleven lines long and uses the previous one. */
function generatePackage(targetLineCount: number): Source {
  const definitions = Array.from({ length: Math.floor((targetLineCount - 4) / 11) }, (_, index) => {
    const previousCall = index === 0 ? "n.add(1)" : `step${index - 1}(n)`;
    return `enum Shape${index}: Round${index}(radius: Int), Square${index}(side: Int, name: String)

def step${index}(n: Int) -> Int:
  shapes = [Round${index}(n), Square${index}(${previousCall}, "s"), *[Round${index}(m) for m in range(3)]]
  sizes = shapes.map_List(shape ->
    (match shape:
      case Round${index}(radius) if cmp_Int(radius, 0) matches GT: (radius, "round")
      case Round${index}(_): (0, "none")
      case Square${index}(side, name): (side, name)))
  sizes.foldl_List(0, (sum, (size, name)) -> sum.add(size).add(length_String(name)))
`;
  });
  const lastIndex = definitions.length - 1;
  const text = `package Bench/Long\n\nexport (step${lastIndex})\n\n${definitions.join("\n")}`;
  return { path: "long.bosatsu", text };
}
