import { statementLabel } from "../en/race.ts";
import type { ExplorerMessages } from "../en/race-explorer.ts";

const japaneseNames = ["支出", "訂正", "リレー"];

const japaneseValues = { expense: "支出", correction: "訂正" };

export const messages: ExplorerMessages = {
  failureCount: (broken, all) => `${broken}/${all}通り`,
  failures: { lost: "イベントが失われる", reordered: "順序が入れ替わる" },
  steps: "この順に実行されます",
  blocked: "待機",
  stepSeparator: "→",
  correct: "正常です。",
  passed: [
    "まだ何も配信されていませんが、失われてもいません。次に読むときに見つかります。",
    "1件が配信されました。あとから現れるイベントは、次に読むときに見つかります。",
    "2件とも正しい順に配信されました。",
  ],
  sliderLabel: "すべての実行順序を動かして確認できます",
  position: (index, all) => `${index}/${all}`,
  positionAnnouncement: (index, all, isBroken) =>
    `${all}通りの${index}番目：${isBroken ? "失敗" : "正常"}`,
  idLegend: "seqはシーケンスの値、xidはトランザクションID（この図では1からの連番）です。",
  countingTitle: "実行順序の数え方",
  scenarios:
    "数字は、失敗する実行順序の数です。左の組は互いに無関係な2件の書き込み、右の組は支出とその訂正を競合させています。ロックを待つSQL文は、完了した時点で数えます。リンク先の結果は送信した時点も区別するため、総数が多くなることがあります。",
  provenance: "どの順序も、サイトのビルド時にPostgreSQLで実行しました。",
  runsLink: "実行",
  labelsByRace: {
    "relay-by-number": {
      variant: "シーケンス順に読む",
      names: ["Asha", "Ben", "リレー"],
      statements: [
        statementLabel("insert into events", "seq #を取得"),
        statementLabel("insert into delivered", "#を配信", "新しい行なし"),
        statementLabel("commit", "コミット"),
      ],
      failureVerdict: "イベントが失われました。",
      explainFailure: (numbers) => {
        const [low, high] = numbers.toSorted();
        return `リレーはシーケンスの値${high}まで読みました。${low}はそのあとでコミットされますが、リレーは${high}以下を二度と読みません。`;
      },
      missedCommit: (number) => `${number}は読まれない`,
    },
    "relay-by-xid": {
      variant: "ウォーターマークを使う",
      names: ["Asha", "Ben", "リレー"],
      statements: [
        statementLabel("insert into events", "xid #を取得"),
        statementLabel("insert into delivered", "#を配信", "配信を保留"),
        statementLabel("commit", "コミット"),
      ],
      failureVerdict: "イベントが失われました。",
      explainFailure: () => "",
    },
    "relay-below-watermark": {
      variant: "ウォーターマークを使う",
      names: japaneseNames,
      values: japaneseValues,
      statements: [
        statementLabel("insert into requests", "xid #を取得"),
        statementLabel("select append", "ロックを取得", "訂正対象なし"),
        statementLabel("insert into delivered", "#", "配信なし"),
        statementLabel("commit", "コミット"),
      ],
      failureVerdict: "訂正が先に届きました。",
      explainFailure: ([expense, correction]) =>
        `訂正のトランザクションIDは${correction}ですが、ID ${expense}の支出が先にロックを要求しました。リレーはIDの順に配信します。`,
    },
    "relay-lock-first": {
      variant: "さらに、先にロックを取る",
      names: japaneseNames,
      values: japaneseValues,
      statements: [
        statementLabel("select pg_advisory", "ロックを取得"),
        statementLabel("insert into events", "xid #を取得", "訂正対象なし"),
        statementLabel("insert into delivered", "#", "配信なし"),
        statementLabel("commit", "コミット"),
      ],
      failureVerdict: "訂正が先に届きました。",
      explainFailure: () => "",
    },
  },
  sentenceSeparator: "",
};
