/** Progress messages, by the name of the stage. */
const stagesEn: Readonly<Record<string, string>> = {
  fetching: "Fetching the inputs and the published result…",
  comparing: "Comparing bytes…",
  loading: "Loading PostgreSQL for this browser…",
  migrating: "Migrating the database…",
  compile: "Compiling the sources…",
  read: "Reading the batch…",
  decide: "Deciding…",
  replay: "Replaying through the handlers…",
  unfold: "Splitting the programs into steps…",
  explore: "Exploring the interleavings…",
  judge: "Checking the properties…",
  test: "Running the tests…",
  result: "Writing the result…",
};

const en = {
  run: "Run it here",
  runAgain: "Run it again",
  running: "Running the same program in this browser…",
  stage: stagesEn,
  good: "reproduced",
  bad: "different",
  unknown: "unknown",
  equal: (name: string, bytes: number) =>
    `The output matches the published ${name} byte for byte (${bytes} bytes).`,
  differs: (name: string, offset: number) =>
    `The output differs from the published ${name}, starting at byte ${offset}.`,
  pointer: (pointer: string, before: string, after: string) =>
    `At ${pointer === "" ? "the root" : pointer}: published ${before}, here ${after}.`,
  absent: "nothing",
  deployed: "published",
  here: "here",
  digest: "SHA-256",
  saveDeployed: (name: string) => `Download the published ${name}`,
  saveLocal: (name: string) => `Download this browser’s ${name}`,
  served: (files: number) =>
    `All ${files} files that this host serves for the run match the build.`,
  servedDiffers: (name: string) => `The ${name} that this host serves does not match the build.`,
  built: "built",
  exitCodeDiffers: (expected: number, actual: number) =>
    `The exit code was ${actual} here, but ${expected} in the published run.`,
  notWritten: (name: string) => `The rerun did not produce ${name}.`,
  tookTooLong: (seconds: number) =>
    `Timed out after ${seconds} seconds, so there is no verdict. Try again, or run the command above on your machine.`,
  stopped: "Stopped before the run finished, so there is no verdict.",
  broken: (message: string) =>
    `The program could not run in this browser, so there is no verdict: ${message}`,
  unreachable: (message: string) =>
    `The files could not be fetched, so there is no verdict: ${message}`,
  insecure: (reason: string) => `${reason} There is no verdict.`,
};

const ja: typeof en = {
  run: "ここで実行する",
  runAgain: "もう一度実行する",
  running: "同じプログラムをこのブラウザーで実行しています…",
  stage: {
    fetching: "入力と公開中の結果を取得しています…",
    comparing: "バイト列を比べています…",
    loading: "ブラウザー用の PostgreSQL を読み込んでいます…",
    migrating: "新しいデータベースを最新のスキーマにしています…",
    compile: "ソースをコンパイルしています…",
    read: "バッチを読んでいます…",
    decide: "判定しています…",
    replay: "ハンドラーでリプレイしています…",
    unfold: "プログラムをステップに展開しています…",
    explore: "インターリービングを調べています…",
    judge: "性質を判定しています…",
    test: "テストを実行しています…",
    result: "結果を書いています…",
  },
  good: "一致",
  bad: "不一致",
  unknown: "不明",
  equal: (name, bytes) =>
    `このブラウザーが書いた ${bytes} バイトは、公開中の ${name} と一致しました。`,
  differs: (name, offset) =>
    `このブラウザーが書いたものは、公開中の ${name} と違います。最初に違うのは ${offset} バイト目です。`,
  pointer: (pointer, before, after) =>
    `${pointer === "" ? "最上位" : pointer} では、公開中が ${before}、ここでは ${after}。`,
  absent: "なし",
  deployed: "公開中",
  here: "ここ",
  digest: "SHA-256",
  saveDeployed: (name) => `公開中の ${name} を保存`,
  saveLocal: (name) => `ここで書かれた ${name} を保存`,
  served: (files) =>
    `この実行のためにサーバーが配る ${files} 個のファイルは、どれもビルドが作ったものと同じです。`,
  servedDiffers: (name) => `このサーバーが配る ${name} は、ビルドが作ったものと違います。`,
  built: "ビルド時",
  exitCodeDiffers: (expected, actual) =>
    `ここでの終了コードは ${actual} でした。公開中の実行は ${expected} で終わっています。`,
  notWritten: (name) => `ここでは ${name} が書かれませんでした。`,
  tookTooLong: (seconds) =>
    `${seconds} 秒以内に答えが出なかったので、判定できません。もう一度試すか、上のコマンドを手元で実行してください。`,
  stopped: "答えが出る前に止めたので、判定できません。",
  broken: (message) =>
    `このブラウザーではプログラムを実行できなかったので、判定できません：${message}`,
  unreachable: (message) => `ファイルを取得できなかったので、判定できません：${message}`,
  insecure: (reason) => `${reason}そのため、判定できません。`,
};

export const rerunMessages = { en, ja };
