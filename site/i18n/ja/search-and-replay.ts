import type { SearchAndReplayMessages } from "../en/search-and-replay.ts";

export const messages: SearchAndReplayMessages = {
  parity: {
    button: (id) => `${id}を加える`,
    without: (id) => `${id}がなければ、すべての不変条件が成り立ちます。`,
    with: (id) => `${id}を加えても限度は守れますが、残高が奇数になります。`,
    withinBounds: (account) => `${account}は限度内に収まります`,
    even: (account) => `${account}はどのステップでも偶数です`,
    odd: (account, id, balance) => `${id}の後、${account}は奇数の${balance}です`,
  },
  replay: {
    button: "2回入金する",
    equal: "ハンドラーは仕様のとおりに動くので、判定は有効です。",
    differs: (id, position) =>
      `${id}の後の残高が一致しません。ソルバーは、${position}の書き込みを示します。`,
    declared: "仕様が宣言した残高",
    actual: "ハンドラーが書いた残高",
    verdicts: "判定",
    lines: (first, last) => `ハンドラーの${first}〜${last}行目`,
    caption: (account) => `リプレイの最初のステップの後の、${account}の残高です。`,
  },
};
