const en = {
  open: (size: string) => `Open PostgreSQL in this tab (${size})`,
  downloadSize: (size: string) =>
    `This downloads ${size}. On a phone, you may want to wait for Wi-Fi.`,
  savedSteps: (count: number) =>
    `This tab has ${count === 1 ? "one saved step" : `${count} saved steps`}, which will be replayed.`,
  progress: "Loading PostgreSQL",
  loading: "Loading PostgreSQL…",
  loaded: (received: string, total: string) => `${received} of ${total}`,
  starting: "Starting the database…",
  migrating: "Creating the tables…",
  stopped: "Stopped. Nothing is running in this tab.",
  stalled: (seconds: number) =>
    `The download stalled for ${seconds} seconds. Check your connection and try again; completed files are cached.`,
  slow: (seconds: number) =>
    `The database did not start within ${seconds} seconds. Close other tabs and try again, or use another device. The rest of the page works without it.`,
  broken: (message: string) =>
    `The database could not be opened: ${message}. Reload the page. If that does not help, this browser may be too old or may have WebAssembly disabled.`,
};

const ja: typeof en = {
  open: (size) => `このタブで PostgreSQL を開く（${size}）`,
  downloadSize: (size) =>
    `開くと ${size} を読み込みます。携帯回線なら、Wi-Fi につないでからのほうがよいかもしれません。`,
  savedSteps: (count) =>
    `このタブには前回の操作が ${count} 件残っています。開くと、同じ順にもう一度行います。`,
  progress: "PostgreSQL の読み込み",
  loading: "PostgreSQL を読み込んでいます…",
  loaded: (received, total) => `${received}／${total}`,
  starting: "データベースを起動しています…",
  migrating: "テーブルを作成しています…",
  stopped: "止めました。このタブでは何も動いていません。",
  stalled: (seconds) =>
    `${seconds} 秒間、何も届きませんでした。接続を確かめて、もう一度ボタンを押してください。最後まで届いたファイルはブラウザーに残っています。`,
  slow: (seconds) =>
    `${seconds} 秒たってもデータベースが起動しませんでした。ほかのタブを閉じて試すか、別の端末をお使いください。このページは、起動しなくても最後まで読めます。`,
  broken: (message) =>
    `データベースを開けませんでした（${message}）。ページを読み込み直してみてください。それでもだめなら、ブラウザーが古いか、WebAssembly を動かす許可がないのかもしれません。`,
};

export const openDatabaseMessages = { en, ja };
