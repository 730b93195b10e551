import {
  type Benchmark,
  benchmarkSubjects,
  decodeBenchmark,
} from "@receipts/formats/site/benchmark.ts";
import { fileLink } from "../i18n/links.ts";
import { fault } from "./fault.ts";
import { repositoryText } from "./repository.ts";

/** The measurement that is shown: made by a person with `npm run bench` and checked in. */
const file = "bench/results/published.json";

/** The path under which the site publishes that file. */
export const benchmarkPath = "bench.json";

/** Returns the text of the measurement. Stops the build where there is none. */
export function benchmarkText(): string {
  return repositoryText(file) ?? fault(file, "is missing: `npm run bench -- --out` writes it");
}

export function shownBenchmark(): Benchmark {
  return decodeBenchmark(benchmarkText());
}

/** The comparisons with other tools that open the page, in order. Ids without a result are left out. */
const headlineIds = [
  "admission/postgres-hot-1000",
  "admission/postgres-uniform-1000",
  "interleaving/race-doctors",
  "interleaving/race-outbox",
  "ledger/append-transfer-1",
  "ledger/append-transfer-8",
  "interleaving/outbox-five",
  "manifest/no-change",
  "manifest/one-change",
];

/** Returns the headline figures that the measurement has, and the other figures and the curves by subject. */
export function pageSections({ figures, curves }: Benchmark) {
  const headline = headlineIds.flatMap((id) => figures.filter((figure) => figure.id === id));
  const subjects = benchmarkSubjects
    .filter((subject) => figures.some((figure) => figure.subject === subject))
    .map((subject) => ({
      subject,
      figures: figures.filter((it) => it.subject === subject && !headline.includes(it)),
      curves: curves.filter((curve) => curve.subject === subject),
    }));
  return { headline, subjects };
}

/** Returns the Promela models that SPIN checks, each with its address and the figures that it is the reference of. */
export function spinModels() {
  const models = [
    { name: "outbox.pml", figures: ["interleaving/outbox-five", "interleaving/outbox-six"] },
    { name: "counter.pml", figures: ["interleaving/seven-different"] },
  ];
  return models.flatMap((model) => {
    const text = repositoryText(`bench/interleaving/${model.name}`);
    return text === undefined ? [] : [{ ...model, text, href: fileLink(`bench/${model.name}`) }];
  });
}
