import type { InterleavingWidgetMessages } from "../en/interleaving-widget.ts";
import { toJapaneseName } from "./model-names.ts";

export const messages: InterleavingWidgetMessages = {
  demo: "シナリオ",
  edit: "ソースを編集する",
  downloadSize: (kilobytes) =>
    `エディターとチェッカーを読み込みます（圧縮後、最大${kilobytes} kB）。`,
  run: "ここで実行する",
  reset: "公開ファイルに戻す",
  ready: "好きなように書き換えて、実行してください。",
  running: "実行しています…",
  stopped: "答えが出る前に止めました。",
  tookTooLong: (seconds) =>
    `${seconds}秒以内に答えが出ませんでした。操作やステップを減らすと、インターリービングも減ります。`,
  broken: (reason) => `チェッカーを実行できませんでした：${reason}`,
  invalidInput: "プログラムかシナリオに誤りがあり、何も調べていません。",
  outputMatches: "出力は、公開中の結果とバイト単位で一致しました。",
  outputDiffers: "ソースは同じですが、出力が公開中の結果と一致しません。",
  edited: "編集済み",
  editedDetail: "書き換えたものの結果なので、公開中の結果とは比べていません。",
  outdated: "下の結果は、この編集より前のものです。もう一度実行してください。",
  reproduced: "再現",
  different: "不一致",
  violated: (properties) =>
    `破れた性質：${properties.map((it) => `「${toJapaneseName(it)}」`).join("、")}。`,
  holds: "どの性質も成り立ちます。",
  undecided: "判定できなかった性質があります。",
};
