import type { BenchmarkAbsence, BenchmarkSubject } from "@receipts/formats/site/benchmark.ts";
import type { Language } from "./language.ts";

type Subjects = Readonly<Record<BenchmarkSubject, string>>;
type Reasons = Readonly<Record<BenchmarkAbsence["why"], string>>;

const en = {
  title: "Benchmarks",
  description:
    "How fast the solver, the ledger and this site are, each measured next to a reference, and which targets they miss.",
  lede: "How fast each part of this project is, and whether it meets its target. Each figure has a reference from the same rounds, so a slow machine slows both.",
  notAudited:
    "The command below made this measurement before this site was built. Nobody gets the same times twice, so the audit does not cover it.",
  toAudit: "The page Audit lists what it does cover",
  file: "The measurement as a file",
  tally: (met: string, missed: string, absent: string) =>
    absent === "0"
      ? `${met} targets are met, ${missed} are not.`
      : `${met} targets are met, ${missed} are not, ${absent} could not be measured.`,
  facts: {
    measuredOn: "Measured on",
    machine: "Machine",
    machineText: (processor: string, processors: string, gigabytes: string) =>
      `${processor}, ${processors} processors, ${gigabytes} GB`,
    system: "System",
    programs: "Node and PostgreSQL",
    noServer: "no PostgreSQL",
    load: "Load",
    loadText: (before: string, after: string) =>
      `${before} before and ${after} after: processes that wanted to run, averaged over a minute`,
    commit: "Commit",
    changed: (sha: string) => `${sha}, with changes`,
  },
  headlineTitle: "What people wait for",
  models: "The models for SPIN, in Promela:",
  rounds: (count: number) => (count === 1 ? "measured once" : `${count} rounds`),
  readTitle: "How to read it",
  read: [
    "Each figure says how often it was measured. With several rounds it is their median, and the range below the ratio goes from the lower to the upper quartile. A figure measured once has no range.",
    "The ratio is the measured value divided by the reference, round by round. The target says whether more or less is better.",
    "Work of one thread is measured in processor time, and work of several processes by the clock.",
  ],
  againTitle: "Measure it yourself",
  again:
    "In a clone of the repository, this measures everything in a few minutes. Leave the machine alone meanwhile. With an earlier file, the command names what became slower, and fails.",
  columns: {
    figure: "Figure",
    measured: "Measured",
    reference: "Reference",
    ratio: "Ratio",
    target: "Target",
  },
  beside: "beside: ",
  range: (low: string, high: string) => `${low} to ${high}`,
  met: "met",
  missed: "not met",
  unavailable: "not measured",
  reasons: {
    "no-pgledger": "PGLEDGER did not name a checkout of pgledger",
    "no-server": "the machine had no PostgreSQL",
    "no-pgbench": "the machine had no pgbench",
    "no-browser": "the machine had no browser",
    "no-spin": "the machine had no SPIN or no C compiler",
    quick: "left out by --quick",
    failed: "the measurement failed",
  } satisfies Reasons,
  subjects: {
    language: "The language",
    admission: "Admission",
    interleaving: "Interleavings",
    ledger: "The ledger",
    manifest: "The manifest",
    site: "The site",
  } satisfies Subjects,
  notes: {
    language:
      "Programs in Bosatsu run as JavaScript closures, without generated code. The reference is the same algorithm in plain TypeScript.",
    admission:
      "The solver reads a batch, decides, explains each refusal and replays the answer. The reference is a simple loop that knows all numbers in advance, and neither explains nor replays.",
    interleaving:
      "Models are compared with SPIN on the same model in Promela, races with running each order.",
    ledger:
      "Each way is one function call to a PostgreSQL server whose commits reach the disk. Our journals go to 2,000 groups, pgledger's transfers to 50 accounts.",
    manifest:
      "Each run starts in an empty folder, and the program compares every byte that it writes.",
    site: "Built from nothing in a fresh clone. Sizes are compressed, as a host sends them.",
  } satisfies Subjects,
  curve: {
    described: (along: string, lines: readonly string[]) =>
      `Both axes are logarithmic; to the right: ${along}. ${lines.join(" ")}`,
    line: (name: string, from: string, to: string) => `${name}: from ${from} to ${to}.`,
    asTable: "As a table",
    grows: "grows with the power",
  },
};

export type BenchmarkWords = typeof en;

const ja: BenchmarkWords = {
  title: "ベンチマーク",
  description: "ソルバー、台帳、このサイトの速度を基準と比べ、達成していない目標も示します。",
  lede: "このプロジェクトの各部分の速度と、目標を達成したかどうかです。同時に計測した基準と比べるので、マシンが遅いときは両方が遅くなります。",
  notAudited:
    "サイトのビルドより前に、下のコマンドで計測しました。時間は毎回変わるため、監査の対象ではありません。",
  toAudit: "監査の対象は、監査ページにあります",
  file: "計測のファイル",
  tally: (met, missed, absent) =>
    absent === "0"
      ? `目標のうち ${met} 件に届き、${missed} 件に届いていません。`
      : `目標のうち ${met} 件に届き、${missed} 件に届かず、${absent} 件は測れませんでした。`,
  facts: {
    measuredOn: "計測日",
    machine: "マシン",
    machineText: (processor, processors, gigabytes) =>
      `${processor}、プロセッサー ${processors} 個、${gigabytes} GB`,
    system: "システム",
    programs: "Node と PostgreSQL",
    noServer: "PostgreSQL なし",
    load: "負荷",
    loadText: (before, after) =>
      `計測前 ${before}、計測後 ${after}（実行を待つプロセスの一分間の平均）`,
    commit: "コミット",
    changed: (sha) => `${sha}（変更あり）`,
  },
  headlineTitle: "待ち時間に関わる数値",
  models: "SPIN に渡すモデル（Promela）：",
  rounds: (count) => `${count} 回計測`,
  readTitle: "読み方",
  read: [
    "計測の回数は数値の下にあります。複数回の場合は中央値で、比の下の範囲は第1四分位数から第3四分位数までです。1回だけの計測には範囲がありません。",
    "比は、各回の計測値を基準で割った値です。大きいほうがよいか、小さいほうがよいかは、目標に書いてあります。",
    "1つのスレッドの処理はプロセッサー時間で、複数のプロセスの処理は経過時間で測っています。",
  ],
  againTitle: "自分で測る",
  again:
    "クローンしたリポジトリで次のコマンドを実行すると、数分ですべてを計測します。その間は、ほかの処理を実行しないでください。以前のファイルを渡すと、遅くなった項目を示して失敗で終わります。",
  columns: {
    figure: "項目",
    measured: "測った値",
    reference: "基準",
    ratio: "比",
    target: "目標",
  },
  beside: "基準：",
  range: (low, high) => `${low}～${high}`,
  met: "達成",
  missed: "未達",
  unavailable: "計測なし",
  reasons: {
    "no-pgledger": "PGLEDGER に pgledger のチェックアウトが指定されていなかった",
    "no-server": "マシンに PostgreSQL がなかった",
    "no-pgbench": "マシンに pgbench がなかった",
    "no-browser": "マシンにブラウザーがなかった",
    "no-spin": "マシンに SPIN または C コンパイラーがなかった",
    quick: "--quick により省いた",
    failed: "計測に失敗した",
  },
  subjects: {
    language: "言語",
    admission: "受理",
    interleaving: "インターリービング",
    ledger: "台帳",
    manifest: "マニフェスト",
    site: "サイト",
  },
  notes: {
    language:
      "Bosatsuのプログラムは、コードを生成せず、JavaScriptのクロージャーとして動きます。基準は、同じアルゴリズムをTypeScriptで書いたものです。",
    admission:
      "ソルバーはバッチを読み、判定し、見送りの理由を説明し、結果をリプレイします。基準は、数値をすべて事前に与えた単純なループで、説明もリプレイもしません。",
    interleaving:
      "モデルは Promela で書いた同じモデルの SPIN と、レースはすべての順序の実行と比べます。",
    ledger:
      "コミットがディスクに書き込まれるPostgreSQLサーバーで計測しました。どの方法も、関数を1回呼び出します。仕訳は2,000グループに、pgledgerの振替は50口座に分散します。",
    manifest: "空のフォルダーで実行し、出力をバイト単位で比べます。",
    site: "新しくクローンしたリポジトリでビルドしました。サイズは、サーバーが送信するときと同じ圧縮後の値です。",
  },
  curve: {
    described: (along, lines) => `どちらの軸も対数です。横軸は${along}。${lines.join("")}`,
    line: (name, from, to) => `${name}は ${from} から ${to} まで。`,
    asTable: "表で見る",
    grows: "増え方のべき指数",
  },
};

export const benchmarkWords = { en, ja };

const unitsInJapanese: Readonly<Record<string, string>> = {
  s: "秒",
  "per second": "件/秒",
  operations: "件",
};

/** Translates a unit. */
export function unitName(unit: string, language: Language): string {
  return language === "ja" ? (unitsInJapanese[unit] ?? unit) : unit;
}
