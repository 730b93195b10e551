import type { StressTestMessages } from "../en/stress-tests.ts";

export const messages: StressTestMessages = {
  title: "最新の結果",
  notAudited:
    "これらの数は乱数と時刻に左右されるため、リポジトリに保存したものを表示しており、監査の対象ではありません。",
  fuzz: {
    title: "ファジング：",
    summary: ({ version, parsers, inputs, failing }) =>
      `バージョン${version}で、${parsers}個のパーサーに壊れた入力を${inputs}件渡し、失敗したパーサーは${failing}個でした。`,
    names: (names) => `対象：${names.join("、")}。`,
  },
  faults: {
    title: "障害注入：",
    summary: ({ version, groups, faults, jumps, redeliveries, failing }) =>
      `バージョン${version}で、${groups}個の模擬グループが台帳を使う間に、クライアント、接続、サーバー、ディスクの障害を${faults}回、時計のずれを${jumps}回、重複した配信や早すぎる配信を${redeliveries}回起こしました。失敗したグループは${failing}個でした。`,
  },
  mutation: {
    title: "ミューテーションテスト：",
    summary: ({ targets, mutants, survived }) =>
      `次の対象に加えた小さな変更${mutants}件のうち、テストが見逃したのは${survived}件でした：${targets.join("、")}。`,
    target: ({ name, lines, version }) => `${name}（バージョン${version}の${lines}行）`,
    outdated: (names) =>
      `次の対象は、測定した後にソースまたはテストが変更されています：${names.join("、")}。`,
    unmeasured: (names) => `次の対象は、まだ測定していません：${names.join("、")}。`,
    names: {
      money: "金額",
      postings: "明細",
      verify: "検証",
      escrow: "エスクロー",
      search: "探索",
      certificate: "証明書",
      manifest: "マニフェストの比較",
    },
  },
};
