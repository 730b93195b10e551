/** Japanese for the group name and the expense titles in the sample ledgers. */
export const sampleTexts: ReadonlyMap<string, string> = new Map([
  ["Kyoto, October 2026", "京都旅行（2026年10月）"],
  ["Dinner at the station", "駅での夕食"],
  ["Matcha and dango", "抹茶と団子"],
  ["Rail passes, booked from Pune", "鉄道パス（プネーで予約）"],
  ["Ryokan, two nights", "旅館2泊"],
  ["Ryokan, two nights and dinner", "旅館2泊と夕食"],
  ["Travel insurance", "旅行保険"],
  ["Umbrella", "傘"],
]);

/** Translates a text from the sample ledgers. Any other text is returned unchanged. */
export function toJapaneseSampleText(text: string): string {
  return sampleTexts.get(text) ?? text;
}
