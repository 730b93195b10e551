/** A statement in as few words as a box holds. `#` stands for the values that it read. */
export type StatementWords = {
  /** The prefix of the statements that this describes. */
  readonly starts: string;
  /** What it is about to do. */
  readonly next: string;
  readonly did: string;
  /** What it did where it touched no row. */
  readonly nothing: string;
};

const same = (starts: string, next: string, nothing = next): StatementWords => ({
  starts,
  next,
  did: next,
  nothing,
});

const en = {
  /** Between two sentences. */
  space: " ",
  /** Between two words of a list. */
  comma: ", ",
  levels: "Isolation",
  fixes: "Fix",
  noFix: "none",
  players: "Who goes next?",
  turns: "Steps so far",
  waits: "blocked",
  waiting: "is blocked on a lock",
  isDone: "is done",
  wasRefused: "was aborted",
  isRefused: "is aborted",
  committed: "committed state",
  late: "too late from here",
  undo: "Undo",
  again: "Start over",
  clearest: "Show a failure",
  example: "Show an example",
  link: "Copy link",
  reveal: "Reveal all outcomes",
  untried: (all: string) => `All ${all} interleavings. Select one to replay it.`,
  tried: (tried: number, all: string) =>
    `You have tried ${tried} of the ${all} interleavings. Select one to replay it.`,
  endings: (all: string) => `All ${all} interleavings and their outcomes.`,
  slider: (all: string, canFail: boolean) =>
    `All ${all} interleavings. ${canFail ? "Failures are red." : "None fails."} Drag to explore them.`,
  way: (number: string, ending: string) => `Interleaving ${number}: ${ending}`,
  notTried: "not tried",
  log: "SQL log",
  nothingSent: "No statement has run yet.",
  proof:
    "Nothing here is simulated: these responses were recorded from PostgreSQL when this site was built.",
  someFail: <Part>(broken: Part, all: Part, fail: string): readonly (Part | string)[] => [
    broken,
    " of the ",
    all,
    ` interleavings ${fail}.`,
  ],
  noneFails: <Part>(all: Part, fails: string): readonly (Part | string)[] => [
    "None of the ",
    all,
    ` interleavings ${fails}.`,
  ],
  findKept: (kept: bigint) =>
    kept === 1n ? "Find the one that doesn’t." : `Find the ${kept} that don’t.`,
  someRefused: (orders: bigint) => `In ${orders} of them, PostgreSQL aborts a transaction instead.`,
  press: (names: readonly string[]) =>
    `Choose ${names.join(", ").replace(/, (\w+)$/, " or $1")}. Each click runs one SQL statement.`,
  someLeftFail: (broken: bigint, all: bigint, { one, many }: Failing) =>
    `${broken} of the ${all} remaining interleavings ${broken === 1n ? one : many}.`,
  tooLate: "Too late.",
  allLeftFail: (all: bigint, { one, many }: Failing) =>
    all === 1n
      ? `The only remaining interleaving ${one}.`
      : `All ${all} remaining interleavings ${many}.`,
  safe: "Safe.",
  noneLeftFails: ({ one }: Failing) => `No remaining interleaving ${one}.`,
  waitsFor: (name: string) => `${name} is blocked on a lock.`,
  noError: "PostgreSQL reported no error.",
  refused: (name: string, why: string, code: string) => `${name} was aborted: ${why} (${code}).`,
  stuck: (name: string) => `${name} is blocked forever.`,
  refusals: {
    "40001": "serialization failure",
    "40P01": "deadlock detected",
    "23505": "unique violation",
  } as Readonly<Record<string, string>>,
  otherRefusal: "PostgreSQL returned an error",
  broken: (rule: string) => `Violated: ${rule}.`,
  kept: (rule: string) => `Holds: ${rule}.`,
  failing: { one: "violates the rule", many: "violate the rule" } as Failing,
  deeds: [
    { starts: "select", next: "reads", did: "sees #", nothing: "sees no rows" },
    same("update", "updates", "updates no rows"),
    same("insert", "inserts", "inserts no rows"),
    same("delete", "deletes", "deletes no rows"),
    same("commit", "commits"),
    same("rollback", "rolls back"),
    same("", "continues"),
  ] as readonly StatementWords[],
  table: "Number of interleavings that show each anomaly. Select a cell to replay it.",
  anomaly: "Anomaly",
  never: "never",
  happens: (broken: string, all: string) => `${broken} of ${all}`,
  notLoaded: "The recorded responses could not be fetched. Try again in a moment.",
  badLink: "The steps in this link are not valid for this race, so it starts from the beginning.",
  /** Between a transaction's name and its next step. */
  afterName: " ",
};

/** The end of a sentence about failing orders, in singular and plural. */
export type Failing = { readonly one: string; readonly many: string };

export type RaceWords = typeof en;

const ja: RaceWords = {
  space: "",
  comma: "、",
  levels: "分離レベル",
  fixes: "対策",
  noFix: "なし",
  players: "次はどちらですか",
  turns: "ここまでの順序",
  waits: "待機中",
  waiting: "ロックを待機中",
  isDone: "終了",
  wasRefused: "エラーで終了",
  isRefused: "エラー",
  committed: "コミット済みの値",
  late: "ここから先は手遅れ",
  undo: "1つ戻す",
  again: "最初から",
  clearest: "失敗例を見る",
  example: "例を見る",
  link: "リンクをコピー",
  reveal: "すべての結果を見る",
  untried: (all) => `${all}通りの実行順序です。押すと再現します。`,
  tried: (tried, all) => `${all}通りのうち${tried}通りを試しました。押すと再現します。`,
  endings: (all) => `${all}通りの実行順序と、それぞれの結果です。`,
  slider: (all, canFail) =>
    `${all}通りの実行順序です。${canFail ? "赤い順序は失敗します。" : "失敗する順序はありません。"}動かしてみてください。`,
  way: (number, ending) => `順序${number}：${ending}`,
  notTried: "未確認",
  log: "実行した文と応答",
  nothingSent: "まだ何も実行していません。",
  proof:
    "シミュレーションではありません。サイトのビルド時にPostgreSQLで実行し、その応答を表示しています。",
  someFail: (broken, all, fail) => [all, "通りの実行順序のうち、", broken, `通りで${fail}。`],
  noneFails: (all, fails) => [all, `通りの実行順序のうち、${fails}ものはありません。`],
  findKept: (kept) => `残りの${kept}通りを探してください。`,
  someRefused: (orders) => `そのうち${orders}通りでは、代わりに一方がエラーになります。`,
  press: (names) => `${names.join("か")}を押すと、文を1つ実行します。`,
  someLeftFail: (broken, all, { many }) => `この先の${all}通りのうち、${broken}通りで${many}。`,
  tooLate: "もう手遅れです。",
  allLeftFail: (all, { many }) =>
    all === 1n ? `残る1通りでは、${many}。` : `この先の${all}通りすべてで${many}。`,
  safe: "もう大丈夫です。",
  noneLeftFails: ({ one }) => `この先に、${one}順序はありません。`,
  waitsFor: (name) => `${name}はロックを待っています。`,
  noError: "エラーは1件も出ていません。",
  refused: (name, why, code) => `${name}はエラーになりました。${why}（${code}）。`,
  stuck: (name) => `${name}は待ち続けます。`,
  refusals: {
    "40001": "直列化の失敗です",
    "40P01": "デッドロックです",
    "23505": "一意制約の違反です",
  },
  otherRefusal: "PostgreSQLがエラーを返しました",
  broken: (rule) => `ルール違反です（${rule}）。`,
  kept: (rule) => `ルールは守られました（${rule}）。`,
  failing: { one: "ルールに違反する", many: "ルールに違反します" },
  deeds: [
    { starts: "select", next: "読み取り", did: "#を確認", nothing: "0行を確認" },
    same("update", "更新", "更新なし"),
    same("insert", "1行追加", "追加なし"),
    same("delete", "削除", "削除なし"),
    same("commit", "コミット"),
    same("rollback", "中止"),
    same("", "実行"),
  ],
  table: "異常が起こる実行順序の数です。押すと、その場で試せます。",
  anomaly: "異常",
  never: "なし",
  happens: (broken, all) => `${broken}/${all}通り`,
  notLoaded: "記録された応答を取得できませんでした。少し待って、もう一度試してください。",
  badLink: "リンクの順序はここでは実行できないため、最初から始めます。",
  afterName: "：",
};

/** The words of the race that a reader steps through. */
export const raceWords = { en, ja };
