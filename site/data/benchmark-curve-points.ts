import type {
  BenchmarkCurve,
  BenchmarkFigure,
  BenchmarkReport,
} from "@receipts/formats/site/benchmark.ts";

/**
 * Adds a result for each point of a curve, so that a "worst" result covers the curves too. A curve's largest point is
 * already the result `CURVE-SIZE`, whose baseline and number of rounds the other points share.
 */
export function addCurvePoints(report: BenchmarkReport): BenchmarkReport {
  const figures = report.figures.flatMap((figure) => [
    ...report.curves.flatMap((curve) => listSmallerPoints(curve, figure)),
    figure,
  ]);
  return { ...report, figures };
}

function listSmallerPoints(
  { id, title, along, series: [ours, baseline] }: BenchmarkCurve,
  largest: BenchmarkFigure,
): BenchmarkFigure[] {
  const { outcome } = largest;
  const points = ours?.points ?? [];
  if (largest.id !== `${id}-${points.at(-1)?.at}` || outcome.status !== "measured") return [];
  return points.slice(0, -1).flatMap(({ at, value }) => {
    const reference = baseline?.points.find((point) => point.at === at)?.value;
    if (reference === undefined) return [];
    // A curve does not pair its rounds, so this is the widest range that its quartiles allow.
    const ratio = {
      median: value.median / reference.median,
      low: value.low / reference.high,
      high: value.high / reference.low,
    };
    return {
      ...largest,
      id: `${id}-${at}`,
      title: { en: `${title.en} (${along.en}: ${at})` },
      target: null,
      outcome: { ...outcome, value, reference, ratio, met: null },
    };
  });
}
