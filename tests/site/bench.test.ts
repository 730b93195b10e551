import { readFileSync } from "node:fs";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { type BenchmarkFigure, decodeBenchmark } from "@receipts/formats/site/benchmark.ts";
import { formatWithUnit } from "@receipts/formats/site/benchmark-format.ts";
import { localize } from "@receipts/formats/site/languages.ts";
import { describe, expect, test } from "vitest";
import { base, listContentPages, readSiteFile } from "../support/built-site.ts";

const published = decodeBenchmark(readFileSync("bench/results/published.json", "utf8"));
const recorded = decodeBenchmark(
  readFileSync("accepted/admission/throughput/bench/results/admission.json", "utf8"),
);
const postgres = decodeBenchmark(readFileSync("bench/results/postgres.json", "utf8"));
const figures = [...published.figures, ...postgres.figures, ...recorded.figures];
const { curves } = published;

/** Returns the HTML of the element with this tag and id. */
function findElementHtml(html: string, tag: string, id: string): string {
  const match = new RegExp(`<${tag}[^>]* id="${id}"[^>]*>.*?</${tag}>`, "s").exec(html)?.[0];
  return match ?? "";
}

describe.each(["en", "ja"] as const)("the benchmarks page in %s", (language) => {
  const url = `${base}${language}/bench/`;
  const html = readSiteFile(`${language}/bench/index.html`).toString();

  test.for(figures)("shows $id", ({ id, title, unit, outcome }) => {
    const row = findElementHtml(html, "tr", id.replaceAll("/", "-"));
    expect(row.replaceAll(/<\/?code>/g, "`").replaceAll(/<\/?span.*?>/g, "")).toContain(
      escapeHtml(localize(title, language)),
    );
    expect(row).not.toMatch(/\de\+|>0(\.0000\d+)?×/);
    if (outcome.status === "unavailable") expect(row).toContain("mark unavailable");
    else if (language === "en") expect(row).toContain(formatWithUnit(unit, outcome.value.median));
  });

  test("gives the recorded run's own commit and server, apart from those of the other results", () => {
    const { runs } = decodeManifest(readFileSync("deploy-manifest.json", "utf8"));
    const commit = runs.find(({ id }) => id === "admission/throughput")?.recorded?.commit;
    const [ofRun, ofPostgres, ofOthers] =
      html.match(/<dl class="receipts-facts">.*?<\/dl>/gs) ?? [];
    expect(html).toContain(`${base}${language}/runs/admission/throughput/`);
    expect(ofRun).toContain(commit?.sha);
    expect(ofRun).toContain(recorded.machine.postgres);
    expect(ofPostgres).toContain(postgres.commit?.sha);
    expect(ofOthers).toContain(published.commit?.sha);
  });

  test("shows no internal target and no growth exponent", () => {
    const results = html.slice(html.indexOf("<main"), html.indexOf('id="again"'));
    expect(results.match(/[≤≥]|mark (good|bad)|<tfoot/g)).toBeNull();
  });

  test("draws no bar for a result whose baseline is a smaller input", () => {
    const bars = html.match(/<li class="(?:win|loss)".*?<\/li>/gs) ?? [];
    expect(bars.length).toBeGreaterThan(0);
    expect(bars.filter((bar) => /such requests|race-scan-twenty/.test(bar))).toEqual([]);
  });

  const visibleBars = removeFolds(html).match(/<li class="(?:win|loss|tie)".*?<\/li>/gs) ?? [];
  const findBar = (id: string) =>
    visibleBars.find((bar) => bar.includes(`href="#${id.replaceAll("/", "-")}"`));

  test.for([
    ["throughput", "one hand-tuned SQL statement", "per second"],
    ["latency", "one hand-tuned SQL statement", "ms"],
    ["throughput", "a hand-written PL/pgSQL loop", "per second"],
  ] as const)("has a visible bar for the worst admission %s beside %s", ([, baseline, unit]) => {
    const [worst] = figures
      .filter((figure) => figure.reference.en.startsWith(baseline) && figure.unit === unit)
      .toSorted((left, right) => getSpeedup(left) - getSpeedup(right));
    expect(findBar(worst?.id ?? "")).toBeDefined();
  });

  test.for(["shared", "deferred", "failing", "half-failing", "locked", "loop"])(
    "has a visible bar for the admission workload postgres-%s",
    (workload) => {
      expect(visibleBars.join()).toContain(`href="#admission-postgres-${workload}-`);
    },
  );

  test("gives each ratio its direction, in the same words in its row and its bar", () => {
    const [better, worse] =
      language === "en"
        ? ["× (faster|smaller)", "× (slower|larger)"]
        : ["倍(速い|小さい)", "倍(遅い|大きい)"];
    const measured = figures.filter(({ outcome }) => outcome.status === "measured");
    expect(measured.length).toBeGreaterThan(0);
    for (const figure of measured) {
      const row = findElementHtml(html, "tr", figure.id.replaceAll("/", "-"));
      const text = /.*<td[^>]*>([^<]*)/s.exec(row)?.[1];
      const speedup = getSpeedup(figure);
      const directed = new RegExp(`^[\\d.,]+${speedup >= 1 ? better : worse}$`);
      const isTie = Math.max(speedup, 1 / speedup) < 1.005;
      expect(text, figure.id).toMatch(isTie ? /^(equal|差なし)$/ : directed);
      const bar = findBar(figure.id);
      if (bar !== undefined) expect(bar).toContain(`<b>${text}</b>`);
    }
  });

  test("shows each program's wins and losses under its name", () => {
    for (const [program, id, kind] of [
      ["yichus", "interleaving-race-doctors", "win"],
      ["yichus", "interleaving-outbox-six", "loss"],
      ["evenly", "ledger-append-transfer-1", "(win|loss)"],
      ["receipts", "manifest-no-change", "win"],
    ]) {
      const section = removeFolds(html)
        .split("<h2")
        .find((it) => it.startsWith(` id="${program}"`));
      const row = section?.split("<li").find((it) => it.includes(`#${id}"`));
      expect(row).toMatch(new RegExp(`^ class="${kind}".*?<a [^>]*>[^/]*${program}`));
    }
  });

  test("draws the article's two admission workloads, with exactly the losses below the baseline", () => {
    const chart = /<div class="wide in-flight">.*?<\/svg>/s.exec(html)?.[0] ?? "";
    const baselineY = Number(/class="baseline" d="M\S+ ([\d.]+)/.exec(chart)?.[1]);
    const drawnYs = [...chart.matchAll(/<polyline class="line" points="(.*?)"/g)].flatMap(
      ([, points = ""]) => points.split(" ").filter((_, index) => index % 2 === 1),
    );
    const ratios = recorded.figures.map(getSpeedup);
    const isLoss = drawnYs.map((y) => Number(y) > baselineY).sort();
    expect(isLoss).toEqual(ratios.map((ratio) => ratio < 1).sort());
    expect(isLoss).toContain(true);
  });

  test.for(curves)(
    "draws the curve $id, and lists its values in a table",
    ({ id, series, unit }) => {
      const name = `curve-${id.replaceAll("/", "-")}`;
      for (const size of ["wide", "narrow"]) {
        expect(findElementHtml(html, "desc", `${name}-${size}-description`)).not.toBe("");
      }
      const amounts = series.flatMap(({ points }) => points.map(({ value }) => value.median));
      for (const amount of language === "en" ? amounts : [])
        expect(html).toContain(formatWithUnit(unit, amount));
    },
  );

  test.for(["outbox.pml", "counter.pml"])(
    "links to the SPIN model %s, published unchanged",
    (name) => {
      expect(html).toContain(`href="${base}bench/${name}"`);
      expect(readSiteFile(`bench/${name}`)).toEqual(readFileSync(`bench/interleaving/${name}`));
    },
  );

  test("says that the audit does not cover it, links to the audit page, and is linked from every footer", () => {
    expect(html).toContain(`${base}${language}/audit/`);
    expect(html).toMatch(/the audit does not cover them|監査の対象ではありません/);
    for (const page of listContentPages().filter((contentPage) =>
      contentPage.url.startsWith(`${base}${language}/`),
    )) {
      expect(page.references, page.url).toContain(url);
    }
  });
});

test("bench.json has the checked-in and the recorded results, and is excluded from the checksums and run inputs", () => {
  const served = decodeBenchmark(readSiteFile("bench.json").toString());
  expect({ ...served, figures: new Set(served.figures) }).toEqual({
    ...published,
    figures: new Set(figures),
  });
  expect(readSiteFile("SHA256SUMS").toString()).not.toMatch(/ bench/);
  const manifest = decodeManifest(readSiteFile("deploy-manifest.json").toString());
  const inputNames = manifest.runs.flatMap((run) =>
    run.recorded
      ? []
      : run.materials.filter(({ from }) => from === undefined).map(({ name }) => name),
  );
  expect(inputNames.filter((name) => name.startsWith("bench/"))).toEqual([]);
});

test.for([
  ["en", "recorded", "historical result, recorded at commit"],
  ["ja", "事前に計測", "過去の結果です"],
] as const)(
  "in %s, the benchmarks are labelled as recorded, and the article's has a receipt but no archive",
  ([language, label, origin]) => {
    const readPage = (page: string) => readSiteFile(`${language}/${page}/index.html`).toString();
    const badge = `<span class="mark recorded">${label}</span>`;
    expect(readPage("bench").split('<h2 id="yichus"')[0]).toContain(badge);
    const article = readPage("blog/admission-without-locks");
    const [chart] = /<figure class="receipts-chart.*?<\/figure>/s.exec(article) ?? [];
    expect(chart).toContain('class="receipts-recorded"');
    expect(article).toContain(origin);
    expect(readPage("runs/admission/throughput")).toContain(`receipts-verdict recorded">${label}<`);
    expect(readSiteFile("SHA256SUMS").toString()).not.toMatch(
      /archives\/admission\/throughput[./]/,
    );
  },
);

test.for(["en", "ja"])(
  "in %s, the admission article opens with the recorded gains, and its chart marks the baseline",
  (language) => {
    const article = readSiteFile(`${language}/blog/admission-without-locks/index.html`).toString();
    const opening = article.slice(0, article.indexOf('class="contents'));
    const quoted = [...opening.matchAll(/receipts-recorded-figure"[^>]*>(.*?)</g)];
    const gains = recorded.figures
      .filter(({ id }) => id.endsWith("-100"))
      .map((figure) => Number(getSpeedup(figure).toPrecision(2)));
    expect(quoted.map(([, text]) => Number(text))).toEqual([100, ...gains]);
    expect(opening).toContain('href="../../bench/#admission-workloads"');
    expect(article).toContain('class="receipts-baseline"');
  },
);

function getSpeedup({ outcome, better }: BenchmarkFigure): number {
  if (outcome.status !== "measured") return Number.NaN;
  return better === "more" ? outcome.ratio.median : 1 / outcome.ratio.median;
}

/** Removes the innermost folds until none is left. */
function removeFolds(html: string): string {
  const rest = html.replaceAll(/<details(?:(?!<details).)*?<\/details>/gs, "");
  return rest === html ? html : removeFolds(rest);
}

function escapeHtml(content: string): string {
  return content.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}
