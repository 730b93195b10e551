import type { Book } from "@receipts/formats/ledger/book.ts";
import type { Admission } from "@receipts/formats/solver/admission.ts";
import type { Race } from "@receipts/formats/solver/race.ts";
import { walk } from "@receipts/formats/solver/race-walk.ts";
import type { Language } from "../i18n/language.ts";
import { finishedOrders } from "../views/orders/finished-orders.ts";
import { grouped } from "../views/yen.ts";

/** The most surprising moment of a page, and two short lines that tell it. */
export type Scene = {
  /** SVG above the text, in the 1200 by 370 pixels that a card has for it. */
  readonly picture: string;
  readonly lines: readonly [string, string];
};

/** What the runs wrote from which the cards are drawn. */
export type Recorded = {
  readonly ticket: Race;
  readonly relay: Race;
  readonly admission: Admission;
  readonly bill: Book;
  readonly forged: Book;
};

const colours = {
  ink: "#1c1b19",
  soft: "#615d55",
  good: "#1f6f4a",
  wait: "#8f5210",
  bad: "#a3262a",
};
const left = 72;

/** Returns the scenes by the names of their cards. */
export function scenesIn(
  language: Language,
  { ticket, relay, admission, bill, forged }: Recorded,
): Readonly<Record<string, Scene>> {
  const isEnglish = language === "en";
  const lines = (en: Scene["lines"], ja: Scene["lines"]) => (isEnglish ? en : ja);
  const orders = finishedOrders(relay);
  const failing = orders.flatMap(({ isBroken }, at) => (isBroken ? [at] : []));
  const { operations } = admission;
  const fitting = operations.filter(({ verdict }) => verdict === "admitted").length;
  const admitted: Scene = {
    picture: operations
      .map(({ id, verdict }, at) => {
        const colour = verdict === "admitted" ? colours.good : colours.wait;
        const x = left + at * 133;
        return `${square(x, 160, 122, colour)}${text(id, { x: x + 61, y: 241, size: 62, fill: "#fbfaf7", anchor: "middle" })}`;
      })
      .join(""),
    lines: lines(
      [`${fitting} of these ${operations.length} transfers`, "need no lock."],
      [`${operations.length}件の振替のうち${fitting}件は、`, "ロックなしで実行できます。"],
    ),
  };
  return {
    home: {
      picture: ticketPicture(ticket, language),
      lines: lines(
        ["The last ticket, sold twice.", "No error was raised."],
        ["残り1枚が二重販売になりました。", "エラーは1件も出ていません。"],
      ),
    },
    "blog-why-the-watermark": {
      picture: squares(orders.length, {
        columns: 14,
        size: 64,
        isBad: (at) => failing.includes(at),
      }),
      lines: lines(
        ["The usual outbox fix", `fails in ${failing.length} of ${orders.length} interleavings.`],
        [
          "アウトボックスのよくある対策は、",
          `${orders.length}通り中${failing.length}通りで失敗します。`,
        ],
      ),
    },
    "blog-the-append-only-ledger": {
      picture: [
        text(shareIn(bill), { x: left, y: 300, size: 130, fill: colours.soft }),
        `<path d="M${left} 258h400" stroke="${colours.soft}" stroke-width="9"/>`,
        text(shareIn(forged), { x: 560, y: 300, size: 170, fill: colours.bad }),
      ].join(""),
      lines: lines(
        ["The database calls this clean.", "Mika finds out anyway."],
        ["データベースの検証は通ります。", "それでもMikaは気づきます。"],
      ),
    },
    "blog-admission-without-locks": admitted,
    "demos-admission": admitted,
    audit: {
      picture: squares(126, { columns: 21, size: 42, isBad: (at) => at === 50 }),
      lines: lines(
        ["Change one character.", "This page finds it."],
        ["1文字変えてみてください。", "このページが見つけます。"],
      ),
    },
  };
}

/** Draws the two buyers with what each read before either had paid. */
function ticketPicture(race: Race, language: Language): string {
  const [level] = race.levels;
  const turns = walk(race, level?.start ?? 0, level?.outcomes[0]?.clearest ?? []);
  return race.transactions
    .map((name, who) => {
      const y = 210 + who * 120;
      const read = turns
        .flatMap(({ answers }) => answers)
        .find((it) => it.who === who && "rows" in it.answer);
      const seen = read !== undefined && "rows" in read.answer ? read.answer.rows?.[0]?.[0] : "";
      const sees = language === "en" ? `sees ${seen}` : `残り${seen}枚`;
      const pays = language === "en" ? "pays" : "購入";
      const buyer = name.slice(0, 1).toUpperCase() + name.slice(1);
      return [
        text(buyer, { x: left, y: y + 22, size: 64, fill: colours.ink }),
        `<path d="M250 ${y}H1128" stroke="#d9d5cb" stroke-width="4"/>`,
        box(300 + who * 130, { y, width: 300, says: sees, fill: "#fbfaf7", ink: colours.ink }),
        box(740 + who * 130, { y, width: 230, says: pays, fill: colours.bad, ink: "#fbfaf7" }),
      ].join("");
    })
    .join("");
}

type Box = {
  readonly y: number;
  readonly width: number;
  readonly says: string;
  readonly fill: string;
  readonly ink: string;
};

function box(x: number, { y, width, says, fill, ink }: Box): string {
  const frame = `<rect x="${x}" y="${y - 46}" width="${width}" height="92" fill="${fill}" stroke="${colours.ink}" stroke-width="4"/>`;
  return `${frame}${text(says, { x: x + width / 2, y: y + 21, size: 60, fill: ink, anchor: "middle" })}`;
}

type Grid = {
  readonly columns: number;
  readonly size: number;
  readonly isBad: (at: number) => boolean;
};

function squares(count: number, { columns, size, isBad }: Grid): string {
  const step = (1200 - 2 * left + 8) / columns;
  return Array.from({ length: count }, (_, at) => {
    const [x, y] = [left + (at % columns) * step, 128 + Math.floor(at / columns) * (size + 8)];
    return square(x, y, size, isBad(at) ? colours.bad : "#a9c8b8");
  }).join("");
}

function square(x: number, y: number, size: number, fill: string): string {
  return `<rect x="${Math.round(x)}" y="${y}" width="${size}" height="${size}" fill="${fill}"/>`;
}

type TextPlacement = {
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly fill: string;
  readonly anchor?: string;
};

function text(says: string, { x, y, size, fill, anchor = "start" }: TextPlacement): string {
  return `<text x="${x}" y="${y}" font-size="${size}" fill="${fill}" text-anchor="${anchor}">${says}</text>`;
}

/** Returns what Asha owes for the only bill of a book. */
function shareIn({ groups }: Book): string {
  const [group] = groups;
  const asha = group?.members.find(({ name }) => name === "Asha")?.member;
  const share = group?.journals[0]?.postings.find(
    ({ member, kind }) => member === asha && kind === "EXPENSE_SHARE",
  );
  if (share === undefined) throw new Error("a book without Asha's share");
  return grouped(-BigInt(share.minor));
}
