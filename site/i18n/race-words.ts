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
  fixes: "The fix",
  noFix: "none",
  players: "Who goes next?",
  turns: "The turns so far",
  waits: "waits",
  waiting: "waits for a lock",
  isDone: "is done",
  wasRefused: "got an error",
  isRefused: "is refused",
  committed: "what others see",
  late: "too late from here",
  undo: "Undo",
  again: "Start over",
  clearest: "Show how it fails",
  example: "Show one",
  link: "Copy link",
  reveal: "Show how each ends",
  untried: (all: string) => `All ${all} ways to take turns. Press one to see it.`,
  tried: (tried: number, all: string) =>
    `You have tried ${tried} of the ${all} ways to take turns. Press one to see it.`,
  endings: (all: string) => `All ${all} ways to take turns, and how each ends.`,
  slider: (all: string) => `All ${all} ways to take turns. The red ones fail. Drag through them.`,
  way: (number: string, ending: string) => `Way ${number}: ${ending}`,
  notTried: "not tried",
  log: "Every statement and its answer",
  nothingSent: "Nothing has been sent yet.",
  proof: "Nothing here is simulated: PostgreSQL gave these answers when this site was built.",
  someFail: <Part>(broken: Part, all: Part, fail: string): readonly (Part | string)[] => [
    broken,
    " of the ",
    all,
    ` ways to take turns ${fail}.`,
  ],
  noneFails: <Part>(all: Part, fails: string): readonly (Part | string)[] => [
    "None of the ",
    all,
    ` ways to take turns ${fails}.`,
  ],
  findKept: (kept: bigint) =>
    kept === 1n ? "Find the one that doesn’t." : `Find the ${kept} that don’t.`,
  someRefused: (orders: bigint) => `In ${orders} of them, somebody gets an error instead.`,
  press: (names: readonly string[]) =>
    `Press ${names.join(", ").replace(/, (\w+)$/, " or $1")}. Each press runs one statement.`,
  someLeftFail: (broken: bigint, all: bigint, { one, many }: Failing) =>
    `${broken} of the ${all} ways to go on ${broken === 1n ? one : many}.`,
  tooLate: "Too late.",
  allLeftFail: (all: bigint, { one, many }: Failing) =>
    all === 1n ? `The only way to go on ${one}.` : `All ${all} ways to go on ${many}.`,
  safe: "Safe.",
  noneLeftFails: ({ one }: Failing) => `No way to go on ${one}.`,
  waitsFor: (name: string) => `${name} waits for a lock.`,
  noError: "Nobody got an error.",
  refused: (name: string, why: string, code: string) => `${name} was refused: ${why} (${code}).`,
  stuck: (name: string) => `${name} waits for ever.`,
  refusals: {
    "40001": "PostgreSQL found no order in which both could have run alone",
    "40P01": "each was waiting for the other",
    "23505": "the key was taken",
  } as Readonly<Record<string, string>>,
  otherRefusal: "PostgreSQL answered with an error",
  broken: (rule: string) => `Broken: ${rule}.`,
  kept: (rule: string) => `Kept: ${rule}.`,
  failing: { one: "breaks the rule", many: "break the rule" } as Failing,
  deeds: [
    { starts: "select", next: "reads", did: "sees #", nothing: "sees nothing" },
    same("update", "writes", "changes nothing"),
    same("insert", "adds a row", "adds nothing"),
    same("delete", "deletes", "deletes nothing"),
    same("commit", "commits"),
    same("rollback", "gives up"),
    same("", "goes on"),
  ] as readonly StatementWords[],
  table: "In how many orders each anomaly happens. Press a cell to play it.",
  anomaly: "Anomaly",
  never: "never",
  happens: (broken: string, all: string) => `${broken} of ${all}`,
  notLoaded: "The recorded answers could not be fetched. Try again in a moment.",
  badLink: "The link names turns that cannot be taken here, so this begins at the start.",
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
  committed: "ほかから見える値",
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
  slider: (all) => `${all}通りの実行順序です。赤い順序は失敗します。動かしてみてください。`,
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
    "40001": "1つずつ実行した場合と同じ結果にならないためです",
    "40P01": "互いに相手のロックを待っていたためです",
    "23505": "同じキーがすでにあるためです",
  },
  otherRefusal: "PostgreSQLがエラーを返しました",
  broken: (rule) => `ルール違反です（${rule}）。`,
  kept: (rule) => `ルールは守られました（${rule}）。`,
  failing: { one: "ルールに違反する", many: "ルールに違反します" },
  deeds: [
    { starts: "select", next: "読む", did: "#を確認", nothing: "0行を確認" },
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
};

/** The words of the race that a reader steps through. */
export const raceWords = { en, ja };
