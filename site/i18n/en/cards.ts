import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

type Caption = readonly [string, string];

/** The messages of the social cards, which are the preview images of shared links. */
const messages = {
  /** The font family of the cards. `build/social-cards.ts` must load every font that is named here. */
  fontFamily: "Source Serif 4",
  /** Splits a title at the positions where a line may break. */
  splitAtBreaks: (text: string): readonly string[] => text.split(/(?<= )/),
  home: ["An engineering blog on money,", "concurrency and PostgreSQL."] as Caption,
  admission: (admitted: number, all: number): Caption => [
    `${admitted} of these ${all} transfers`,
    "need no lock.",
  ],
  races: ["The last ticket, sold twice.", "No error was raised."] as Caption,
  watermark: (failing: number, all: number): Caption => [
    "The usual outbox fix",
    `fails in ${failing} of ${all} interleavings.`,
  ],
  ledger: ["The database calls this clean.", "Mika finds out anyway."] as Caption,
  audit: ["Change one character.", "This page finds it."] as Caption,
  stockSeen: (stock: string) => `sees ${stock}`,
  pays: "pays",
};

export type CardMessages = typeof messages;

/** The captions, font and line breaking of the social cards. */
export const cardMessages = withFallback(messages, importTranslations("cards"));
