/** Short labels for a statement's box in the player. `#` is a placeholder for the values that it read. */
export type StatementLabels = {
  /** The prefix of the statements that this describes. */
  readonly prefix: string;
  /** The label before the statement runs. */
  readonly next: string;
  readonly done: string;
  /** The label after the statement runs, if it affected no rows. */
  readonly noRows: string;
};

const statementLabel = (prefix: string, next: string, noRows = next): StatementLabels => ({
  prefix,
  next,
  done: next,
  noRows,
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
  steps: "Steps so far",
  waits: "blocked",
  waiting: "is blocked on a lock",
  isDone: "is done",
  wasAborted: "was aborted",
  isAborted: "is aborted",
  committed: "committed state",
  late: "too late from here",
  undo: "Undo",
  startOver: "Start over",
  showFailure: "Show a failure",
  example: "Show an example",
  link: "Copy link",
  reveal: "Reveal all outcomes",
  untried: (all: string) => `All ${all} interleavings. Select one to replay it.`,
  tried: (tried: number, all: string) =>
    `You have tried ${tried} of the ${all} interleavings. Select one to replay it.`,
  outcomes: (all: string) => `All ${all} interleavings and their outcomes.`,
  slider: (all: string, canFail: boolean) =>
    `All ${all} interleavings. ${canFail ? "Failures are red." : "None fails."} Drag to explore them.`,
  interleavingLabel: (number: string, ending: string) => `Interleaving ${number}: ${ending}`,
  notTried: "not tried",
  log: "SQL log",
  nothingSent: "No statement has run yet.",
  provenance:
    "Nothing here is simulated: these responses were recorded from PostgreSQL when this site was built.",
  someFail: <Piece>(broken: Piece, all: Piece, fail: string): readonly (Piece | string)[] => [
    broken,
    " of the ",
    all,
    ` interleavings ${fail}.`,
  ],
  noneFails: <Piece>(all: Piece, fails: string): readonly (Piece | string)[] => [
    "None of the ",
    all,
    ` interleavings ${fails}.`,
  ],
  findPassing: (passing: bigint) =>
    passing === 1n ? "Find the one that doesn’t." : `Find the ${passing} that don’t.`,
  someAborted: (orders: bigint) => `In ${orders} of them, PostgreSQL aborts a transaction instead.`,
  instructions: (names: readonly string[]) =>
    `Choose ${names.join(", ").replace(/, (\w+)$/, " or $1")}. Each click runs one SQL statement.`,
  someLeftFail: (broken: bigint, all: bigint, { one, many }: FailurePhrase) =>
    `${broken} of the ${all} remaining interleavings ${broken === 1n ? one : many}.`,
  tooLate: "Too late.",
  allLeftFail: (all: bigint, { one, many }: FailurePhrase) =>
    all === 1n
      ? `The only remaining interleaving ${one}.`
      : `All ${all} remaining interleavings ${many}.`,
  safe: "Safe.",
  noneLeftFails: ({ one }: FailurePhrase) => `No remaining interleaving ${one}.`,
  waitsFor: (name: string) => `${name} is blocked on a lock.`,
  noError: "PostgreSQL reported no error.",
  aborted: (name: string, reason: string, code: string) =>
    `${name} was aborted: ${reason} (${code}).`,
  stuck: (name: string) => `${name} is blocked forever.`,
  errorNames: {
    "40001": "serialization failure",
    "40P01": "deadlock detected",
    "23505": "unique violation",
  } as Readonly<Record<string, string>>,
  otherError: "PostgreSQL returned an error",
  broken: (rule: string) => `Violated: ${rule}.`,
  passed: (rule: string) => `Holds: ${rule}.`,
  failing: { one: "violates the rule", many: "violate the rule" } as FailurePhrase,
  statements: [
    { prefix: "select", next: "reads", done: "sees #", noRows: "sees no rows" },
    statementLabel("update", "updates", "updates no rows"),
    statementLabel("insert", "inserts", "inserts no rows"),
    statementLabel("delete", "deletes", "deletes no rows"),
    statementLabel("commit", "commits"),
    statementLabel("rollback", "rolls back"),
    statementLabel("", "continues"),
  ] as readonly StatementLabels[],
  table: "Number of interleavings that show each anomaly. Select a cell to replay it.",
  anomaly: "Anomaly",
  never: "never",
  failureCount: (broken: string, all: string) => `${broken} of ${all}`,
  notLoaded: "The recorded responses could not be fetched. Try again in a moment.",
  badLink: "The steps in this link are not valid for this race, so it starts from the beginning.",
  /** Between a transaction's name and its next step. */
  afterName: " ",
};

/** The verb phrase that describes a failing interleaving, in singular and plural. */
export type FailurePhrase = { readonly one: string; readonly many: string };

export type RaceMessages = typeof en;

const ja: RaceMessages = {
  space: "",
  comma: "、",
  levels: "分離レベル",
  fixes: "対策",
  noFix: "なし",
  players: "次はどちらですか",
  steps: "ここまでの順序",
  waits: "待機中",
  waiting: "ロックを待機中",
  isDone: "終了",
  wasAborted: "エラーで終了",
  isAborted: "エラー",
  committed: "コミット済みの値",
  late: "ここから先は手遅れ",
  undo: "1つ戻す",
  startOver: "最初から",
  showFailure: "失敗例を見る",
  example: "例を見る",
  link: "リンクをコピー",
  reveal: "すべての結果を見る",
  untried: (all) => `${all}通りの実行順序です。押すと再現します。`,
  tried: (tried, all) => `${all}通りのうち${tried}通りを試しました。押すと再現します。`,
  outcomes: (all) => `${all}通りの実行順序と、それぞれの結果です。`,
  slider: (all, canFail) =>
    `${all}通りの実行順序です。${canFail ? "赤い順序は失敗します。" : "失敗する順序はありません。"}動かしてみてください。`,
  interleavingLabel: (number, ending) => `順序${number}：${ending}`,
  notTried: "未確認",
  log: "実行した文と応答",
  nothingSent: "まだ何も実行していません。",
  provenance:
    "シミュレーションではありません。サイトのビルド時にPostgreSQLで実行し、その応答を表示しています。",
  someFail: (broken, all, fail) => [all, "通りの実行順序のうち、", broken, `通りで${fail}。`],
  noneFails: (all, fails) => [all, `通りの実行順序のうち、${fails}ものはありません。`],
  findPassing: (passing) => `残りの${passing}通りを探してください。`,
  someAborted: (orders) => `そのうち${orders}通りでは、代わりに一方がエラーになります。`,
  instructions: (names) => `${names.join("か")}を押すと、文を1つ実行します。`,
  someLeftFail: (broken, all, { many }) => `この先の${all}通りのうち、${broken}通りで${many}。`,
  tooLate: "もう手遅れです。",
  allLeftFail: (all, { many }) =>
    all === 1n ? `残る1通りでは、${many}。` : `この先の${all}通りすべてで${many}。`,
  safe: "もう大丈夫です。",
  noneLeftFails: ({ one }) => `この先に、${one}順序はありません。`,
  waitsFor: (name) => `${name}はロックを待っています。`,
  noError: "エラーは1件も出ていません。",
  aborted: (name, reason, code) => `${name}はエラーになりました。${reason}（${code}）。`,
  stuck: (name) => `${name}は待ち続けます。`,
  errorNames: {
    "40001": "直列化の失敗です",
    "40P01": "デッドロックです",
    "23505": "一意制約の違反です",
  },
  otherError: "PostgreSQLがエラーを返しました",
  broken: (rule) => `ルール違反です（${rule}）。`,
  passed: (rule) => `ルールは守られました（${rule}）。`,
  failing: { one: "ルールに違反する", many: "ルールに違反します" },
  statements: [
    { prefix: "select", next: "読み取り", done: "#を確認", noRows: "0行を確認" },
    statementLabel("update", "更新", "更新なし"),
    statementLabel("insert", "1行追加", "追加なし"),
    statementLabel("delete", "削除", "削除なし"),
    statementLabel("commit", "コミット"),
    statementLabel("rollback", "中止"),
    statementLabel("", "実行"),
  ],
  table: "異常が起こる実行順序の数です。押すと、その場で試せます。",
  anomaly: "異常",
  never: "なし",
  failureCount: (broken, all) => `${broken}/${all}通り`,
  notLoaded: "記録された応答を取得できませんでした。少し待って、もう一度試してください。",
  badLink: "リンクの順序はここでは実行できないため、最初から始めます。",
  afterName: "：",
};

/** The messages of the race player. */
export const raceMessages = { en, ja };
