import type { Language } from "../../i18n/language.ts";
import { pageLanguage } from "./define.ts";

const messagesByLanguage: Readonly<Record<Language, string>> = {
  en: "This page was loaded over plain http, where browsers block the clipboard, digests and the database. Use https or localhost.",
  ja: "このページは暗号化されていない http で届きました。その場合、ブラウザーはコピーも、ダイジェストの計算も、データベースを開くことも許しません。https か localhost でなら使えます。",
};

/** Explains what browsers block on an insecure page. Returns undefined on a secure one. */
export function getInsecureContextMessage(): string | undefined {
  if (globalThis.isSecureContext) return undefined;
  return messagesByLanguage[pageLanguage];
}
