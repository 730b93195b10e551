import type { Language } from "./language.ts";
import type { StatementWords } from "./race-words.ts";

/** The texts that describe the orders of one race. */
export type OrderStory = {
  /** What is done differently in this race, as the label of its choice. */
  readonly way: string;
  readonly names: readonly string[];
  readonly deeds: readonly StatementWords[];
  /** Other words for values that the tables hold. */
  readonly values?: Readonly<Record<string, string>>;
  /** The verdict on an order that fails, and why it did. The numbers are those that the writers took. */
  readonly broken: string;
  readonly why: (numbers: readonly string[]) => string;
  /** What the last commit of a failing order says, where that is the surprise. */
  readonly missed?: (number: string) => string;
};

type OrderWords = {
  readonly fail: (broken: number, all: number) => string;
  readonly ways: string;
  readonly steps: string;
  readonly mustWait: string;
  readonly next: string;
  readonly right: string;
  /** By how many events were delivered. */
  readonly kept: readonly [string, string, string];
  readonly drag: string;
  readonly place: (at: number, all: number) => string;
  readonly placeTold: (at: number, all: number, isBroken: boolean) => string;
  readonly proof: string;
  readonly answers: string;
  readonly stories: Readonly<Record<string, OrderStory>>;
};

const deed = (starts: string, did: string, nothing = did): StatementWords => ({
  starts,
  next: did,
  did,
  nothing,
});

const en: OrderWords = {
  fail: (broken, all) => `${broken} of ${all} fail`,
  ways: "How the relay reads new rows",
  steps: "Steps, in execution order",
  mustWait: "blocked",
  next: ", then ",
  right: "Correct.",
  kept: [
    "Nothing is delivered yet, and nothing is lost: the next poll picks up the events.",
    "One event is delivered. The next poll picks up any later one.",
    "Both events are delivered, in order.",
  ],
  drag: "Drag through all interleavings",
  place: (at, all) => `${at} of ${all}`,
  placeTold: (at, all, isBroken) =>
    `interleaving ${at} of ${all}: ${isBroken ? "fails" : "passes"}`,
  proof: "PostgreSQL ran every one of these interleavings when this site was built.",
  answers: "Runs",
  stories: {
    "relay-by-number": {
      way: "The relay reads every row above the last ID it saw",
      names: ["Asha", "Ben", "relay"],
      deeds: [
        deed("insert into events", "takes ID #"),
        deed("insert into delivered", "delivers #", "finds nothing"),
        deed("commit", "commits"),
      ],
      broken: "An event is lost.",
      why: (numbers) => {
        const [low, high] = numbers.toSorted();
        return `The relay has seen ID ${high}. ID ${low} commits later, and the relay never reads below ${high} again.`;
      },
      missed: (number) => `commits ${number}, never read`,
    },
    "relay-below-watermark": {
      way: "The usual fix: read only rows below the xmin watermark",
      names: ["expense", "correction", "relay"],
      deeds: [
        deed("insert into requests", "takes ID #"),
        deed("select append", "gets the lock", "nothing to correct"),
        deed("insert into delivered", "#", "nothing yet"),
        deed("commit", "commits"),
      ],
      broken: "The correction arrives first.",
      why: ([expense, correction]) =>
        `It took ID ${correction}, then blocked on the lock. Meanwhile the expense took ID ${expense} and committed. The relay delivers in ID order.`,
    },
    "relay-lock-first": {
      way: "Each writer also takes its lock before it gets an ID",
      names: ["expense", "correction", "relay"],
      deeds: [
        deed("select pg_advisory", "gets the lock"),
        deed("insert into events", "takes ID #", "nothing to correct"),
        deed("insert into delivered", "#", "nothing yet"),
        deed("commit", "commits"),
      ],
      broken: "The correction arrives first.",
      why: () => "",
    },
  },
};

const japaneseNames = ["支出", "訂正", "リレー"];
const japaneseValues = { expense: "支出", correction: "訂正" };

const ja: OrderWords = {
  fail: (broken, all) => `${all}通り中${broken}通りで失敗`,
  ways: "リレーが新しい行を読む方法",
  steps: "この順に実行されます",
  mustWait: "待機",
  next: "→",
  right: "正常です。",
  kept: [
    "まだ何も配信されていませんが、失われてもいません。次に読むときに見つかります。",
    "1件が配信されました。あとから現れるイベントは、次に読むときに見つかります。",
    "2件とも正しい順に配信されました。",
  ],
  drag: "すべての実行順序を動かして確認できます",
  place: (at, all) => `${at}/${all}`,
  placeTold: (at, all, isBroken) => `${all}通りの${at}番目：${isBroken ? "失敗" : "正常"}`,
  proof: "どの順序も、サイトのビルド時にPostgreSQLで実行しました。",
  answers: "その応答",
  stories: {
    "relay-by-number": {
      way: "最後に読んだ番号より大きい行をすべて読む",
      names: ["Asha", "Ben", "リレー"],
      deeds: [
        deed("insert into events", "番号#を取得"),
        deed("insert into delivered", "#を配信", "新しい行なし"),
        deed("commit", "コミット"),
      ],
      broken: "イベントが失われました。",
      why: (numbers) => {
        const [low, high] = numbers.toSorted();
        return `リレーは番号${high}まで読みました。番号${low}はそのあとで現れますが、リレーは${high}以下を二度と読みません。`;
      },
      missed: (number) => `${number}は読まれない`,
    },
    "relay-below-watermark": {
      way: "よくある対策。実行中のどのトランザクションよりも古い行だけを読む",
      names: japaneseNames,
      values: japaneseValues,
      deeds: [
        deed("insert into requests", "ID #を取得"),
        deed("select append", "ロックを取得", "訂正対象なし"),
        deed("insert into delivered", "#", "配信なし"),
        deed("commit", "コミット"),
      ],
      broken: "訂正が先に届きました。",
      why: ([expense, correction]) =>
        `訂正はID ${correction}を取ってからロックを待ちました。その間に支出がID ${expense}を取ってコミットしました。リレーはIDの順に配信します。`,
    },
    "relay-lock-first": {
      way: "さらに、書き込む側はIDを取る前にロックを待つ",
      names: japaneseNames,
      values: japaneseValues,
      deeds: [
        deed("select pg_advisory", "ロックを取得"),
        deed("insert into events", "ID #を取得", "訂正対象なし"),
        deed("insert into delivered", "#", "配信なし"),
        deed("commit", "コミット"),
      ],
      broken: "訂正が先に届きました。",
      why: () => "",
    },
  },
};

/** The words of the pictures that go through all orders of a race. */
export const orderWords = { en, ja };

/** Returns the story of the race whose run ends with this name. Throws where there is none. */
export function orderStory(language: Language, run: string): OrderStory {
  const story = orderWords[language].stories[run.slice(run.lastIndexOf("/") + 1)];
  if (story === undefined) throw new Error(`site/i18n/order-words.ts has no story of ${run}`);
  return story;
}
