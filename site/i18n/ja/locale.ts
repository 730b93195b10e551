import { formatJapaneseDate } from "@receipts/formats/text/long-date.ts";
import type { Locale } from "../en/locale.ts";

export const messages: Locale = {
  nativeName: "日本語",
  openGraphLocale: "ja_JP",
  formatDate: formatJapaneseDate,
  numberWords: [],
  allowedNumbers: [
    /(?:19|20)\d\d年/g,
    // Where English has "one", "both" and "a third", Japanese has a digit and its counter.
    /(?<!\d)[1-3](?=つ|人|枚|件|回|行|度|か所|分|桁)/g,
  ],
  subjectSeparator: "：",
  fullStop: "。",
  wordsPerMinute: 240,
  unspacedReading: {
    letters: /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}ー]/gu,
    perMinute: 600,
  },
};
