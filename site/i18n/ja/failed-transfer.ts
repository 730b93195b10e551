import type { FailedTransferMessages } from "../en/failed-transfer.ts";

export const messages: FailedTransferMessages = {
  button: (id) => `${id}が失敗`,
  allSucceed: "承認した振替がすべて成功すれば、どちらの方法でも上限を守れます。",
  violated: (failed, dependent) =>
    `${failed}が失敗しても、届いた順では${dependent}を承認済みなので、上限を超えます。`,
  harmless: (failed) => `${failed}が失敗しても、どちらの方法でも上限を守れます。`,
  arrivalOrder: "届いた順に承認",
  escrow: "エスクローで受理",
  start: (account, balance) => `${account}の残高${balance}`,
  cap: (limit) => `上限${limit}`,
  failed: "失敗",
  deferred: "見送り",
  describe: (id, account, balance) => `${id}の後、${account}の残高は${balance}です。`,
  within: (account, peak) => `${account}は最大${peak}で、上限以内です`,
  over: (account, peak) => `${account}は最大${peak}で、上限を超えます`,
  caption: (account) =>
    `振替ごとの${account}の残高を、上から順に示します。残高は、次の実行結果の金額をこのページで合計したものです。`,
};
