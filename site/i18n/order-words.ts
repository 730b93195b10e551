import type { Language } from "./language.ts";
import type { StatementLabels } from "./race-words.ts";

/** The labels that describe the interleavings of one race. */
export type ExplorerLabels = {
  /** The label of this variant's option, which says how it differs from the others. */
  readonly variant: string;
  readonly names: readonly string[];
  readonly statements: readonly StatementLabels[];
  /** Display names for values in the tables. */
  readonly values?: Readonly<Record<string, string>>;
  /** The verdict on a failing interleaving, and its explanation. `numbers` are the ids that the writers took. */
  readonly broken: string;
  readonly explainFailure: (numbers: readonly string[]) => string;
  /** The label of the last commit in a failing interleaving, if that commit is the surprising step. */
  readonly missed?: (number: string) => string;
};

type ExplorerMessages = {
  readonly failureCount: (broken: number, all: number) => string;
  readonly variants: string;
  readonly steps: string;
  readonly blocked: string;
  readonly next: string;
  readonly correct: string;
  /** The message for a passing interleaving, indexed by the number of delivered events. */
  readonly passed: readonly [string, string, string];
  readonly drag: string;
  readonly position: (index: number, all: number) => string;
  readonly positionAnnouncement: (index: number, all: number, isBroken: boolean) => string;
  readonly provenance: string;
  readonly runsLink: string;
  readonly labelsByRace: Readonly<Record<string, ExplorerLabels>>;
};

const statementLabel = (prefix: string, done: string, noRows = done): StatementLabels => ({
  prefix,
  next: done,
  done,
  noRows,
});

const en: ExplorerMessages = {
  failureCount: (broken, all) => `${broken} of ${all} fail`,
  variants: "How the relay reads new rows",
  steps: "Steps, in execution order",
  blocked: "blocked",
  next: ", then ",
  correct: "Correct.",
  passed: [
    "Nothing is delivered yet, and nothing is lost: the next poll picks up the events.",
    "One event is delivered. The next poll picks up any later one.",
    "Both events are delivered, in order.",
  ],
  drag: "Drag through all interleavings",
  position: (index, all) => `${index} of ${all}`,
  positionAnnouncement: (index, all, isBroken) =>
    `interleaving ${index} of ${all}: ${isBroken ? "fails" : "passes"}`,
  provenance: "PostgreSQL ran every one of these interleavings when this site was built.",
  runsLink: "Runs",
  labelsByRace: {
    "relay-by-number": {
      variant: "The relay reads every row above the last ID it saw",
      names: ["Asha", "Ben", "relay"],
      statements: [
        statementLabel("insert into events", "takes ID #"),
        statementLabel("insert into delivered", "delivers #", "finds nothing"),
        statementLabel("commit", "commits"),
      ],
      broken: "An event is lost.",
      explainFailure: (numbers) => {
        const [low, high] = numbers.toSorted();
        return `The relay has seen ID ${high}. ID ${low} commits later, and the relay never reads below ${high} again.`;
      },
      missed: (number) => `commits ${number}, never read`,
    },
    "relay-below-watermark": {
      variant: "The usual fix: read only rows below the xmin watermark",
      names: ["expense", "correction", "relay"],
      statements: [
        statementLabel("insert into requests", "takes ID #"),
        statementLabel("select append", "gets the lock", "nothing to correct"),
        statementLabel("insert into delivered", "#", "nothing yet"),
        statementLabel("commit", "commits"),
      ],
      broken: "The correction arrives first.",
      explainFailure: ([expense, correction]) =>
        `It took ID ${correction}, then blocked on the lock. Meanwhile the expense took ID ${expense} and committed. The relay delivers in ID order.`,
    },
    "relay-lock-first": {
      variant: "Each writer also takes its lock before it gets an ID",
      names: ["expense", "correction", "relay"],
      statements: [
        statementLabel("select pg_advisory", "gets the lock"),
        statementLabel("insert into events", "takes ID #", "nothing to correct"),
        statementLabel("insert into delivered", "#", "nothing yet"),
        statementLabel("commit", "commits"),
      ],
      broken: "The correction arrives first.",
      explainFailure: () => "",
    },
  },
};

const japaneseNames = ["支出", "訂正", "リレー"];
const japaneseValues = { expense: "支出", correction: "訂正" };

const ja: ExplorerMessages = {
  failureCount: (broken, all) => `${all}通り中${broken}通りで失敗`,
  variants: "リレーが新しい行を読む方法",
  steps: "この順に実行されます",
  blocked: "待機",
  next: "→",
  correct: "正常です。",
  passed: [
    "まだ何も配信されていませんが、失われてもいません。次に読むときに見つかります。",
    "1件が配信されました。あとから現れるイベントは、次に読むときに見つかります。",
    "2件とも正しい順に配信されました。",
  ],
  drag: "すべての実行順序を動かして確認できます",
  position: (index, all) => `${index}/${all}`,
  positionAnnouncement: (index, all, isBroken) =>
    `${all}通りの${index}番目：${isBroken ? "失敗" : "正常"}`,
  provenance: "どの順序も、サイトのビルド時にPostgreSQLで実行しました。",
  runsLink: "その応答",
  labelsByRace: {
    "relay-by-number": {
      variant: "最後に読んだ番号より大きい行をすべて読む",
      names: ["Asha", "Ben", "リレー"],
      statements: [
        statementLabel("insert into events", "番号#を取得"),
        statementLabel("insert into delivered", "#を配信", "新しい行なし"),
        statementLabel("commit", "コミット"),
      ],
      broken: "イベントが失われました。",
      explainFailure: (numbers) => {
        const [low, high] = numbers.toSorted();
        return `リレーは番号${high}まで読みました。番号${low}はそのあとで現れますが、リレーは${high}以下を二度と読みません。`;
      },
      missed: (number) => `${number}は読まれない`,
    },
    "relay-below-watermark": {
      variant: "よくある対策。実行中のどのトランザクションよりも古い行だけを読む",
      names: japaneseNames,
      values: japaneseValues,
      statements: [
        statementLabel("insert into requests", "ID #を取得"),
        statementLabel("select append", "ロックを取得", "訂正対象なし"),
        statementLabel("insert into delivered", "#", "配信なし"),
        statementLabel("commit", "コミット"),
      ],
      broken: "訂正が先に届きました。",
      explainFailure: ([expense, correction]) =>
        `訂正はID ${correction}を取ってからロックを待ちました。その間に支出がID ${expense}を取ってコミットしました。リレーはIDの順に配信します。`,
    },
    "relay-lock-first": {
      variant: "さらに、書き込む側はIDを取る前にロックを待つ",
      names: japaneseNames,
      values: japaneseValues,
      statements: [
        statementLabel("select pg_advisory", "ロックを取得"),
        statementLabel("insert into events", "ID #を取得", "訂正対象なし"),
        statementLabel("insert into delivered", "#", "配信なし"),
        statementLabel("commit", "コミット"),
      ],
      broken: "訂正が先に届きました。",
      explainFailure: () => "",
    },
  },
};

/** The messages of the explorer that steps through all interleavings of a race. */
export const explorerMessages = { en, ja };

/** Returns the labels for a race, selected by the last segment of its run id. Throws if there are none. */
export function getExplorerLabels(language: Language, run: string): ExplorerLabels {
  const labels = explorerMessages[language].labelsByRace[run.slice(run.lastIndexOf("/") + 1)];
  if (labels === undefined) throw new Error(`site/i18n/order-words.ts has no story of ${run}`);
  return labels;
}
