import type { LedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import type { Language } from "@receipts/formats/site/languages.ts";
import type { Admission } from "@receipts/formats/solver/admission.ts";
import type { Race } from "@receipts/formats/solver/race.ts";
import { walkInterleaving } from "@receipts/formats/solver/race-walk.ts";
import { cardMessages } from "../i18n/messages/cards.ts";
import { listCompletedInterleavings } from "../views/race-explorer/completed-interleavings.ts";
import { formatThousands } from "../views/yen.ts";

/** A page's most surprising result, with a two-line caption. */
export type CardScene = {
  /** The SVG illustration above the caption, drawn in an area of 1200 by 370 pixels. */
  readonly picture: string;
  readonly lines: readonly [string, string];
};

/** The run outputs from which the cards are drawn. */
export type RecordedResults = {
  readonly ticket: Race;
  readonly relay: Race;
  readonly admission: Admission;
  readonly bill: LedgerSnapshot;
  readonly forged: LedgerSnapshot;
};

const colours = {
  ink: "#1c1b19",
  soft: "#615d55",
  good: "#1f6f4a",
  wait: "#8f5210",
  bad: "#a3262a",
};
const leftMargin = 72;

/** Returns the scenes by the names of their cards. */
export function buildScenes(
  language: Language,
  { ticket, relay, admission, bill, forged }: RecordedResults,
): Readonly<Record<string, CardScene>> {
  const messages = cardMessages[language];
  const interleavings = listCompletedInterleavings(relay);
  const failingIndices = interleavings.flatMap(({ isBroken }, index) => (isBroken ? [index] : []));
  const { operations } = admission;
  const admittedCount = operations.filter(({ verdict }) => verdict === "admitted").length;
  const admissionScene: CardScene = {
    picture: operations
      .map(({ id, verdict }, index) => {
        const colour = verdict === "admitted" ? colours.good : colours.wait;
        const x = leftMargin + index * 133;
        return `${renderSquare(x, 160, 122, colour)}${renderText(id, { x: x + 61, y: 241, size: 62, fill: "#fbfaf7", anchor: "middle" })}`;
      })
      .join(""),
    lines: messages.admission(admittedCount, operations.length),
  };
  return {
    home: {
      picture: renderTicketRace(ticket, language),
      lines: messages.home,
    },
    "blog-why-the-watermark": {
      picture: renderGrid(interleavings.length, {
        columns: 14,
        size: 64,
        isBad: (index) => failingIndices.includes(index),
      }),
      lines: messages.watermark(failingIndices.length, interleavings.length),
    },
    "blog-the-append-only-ledger": {
      picture: [
        renderText(formatShare(bill), { x: leftMargin, y: 300, size: 130, fill: colours.soft }),
        `<path d="M${leftMargin} 258h400" stroke="${colours.soft}" stroke-width="9"/>`,
        renderText(formatShare(forged), { x: 560, y: 300, size: 170, fill: colours.bad }),
      ].join(""),
      lines: messages.ledger,
    },
    "blog-admission-without-locks": admissionScene,
    "demos-admission": admissionScene,
    audit: {
      picture: renderGrid(126, { columns: 21, size: 42, isBad: (index) => index === 50 }),
      lines: messages.audit,
    },
  };
}

/** Draws the two buyers and the stock that each read before either had paid. */
function renderTicketRace(race: Race, language: Language): string {
  const messages = cardMessages[language];
  const [level] = race.levels;
  const steps = walkInterleaving(race, level?.start ?? 0, level?.outcomes[0]?.clearest ?? []);
  return race.transactions
    .map((name, participantIndex) => {
      const y = 210 + participantIndex * 120;
      const read = steps
        .flatMap(({ answers }) => answers)
        .find((it) => it.who === participantIndex && "rows" in it.answer);
      const stockRead =
        read !== undefined && "rows" in read.answer ? read.answer.rows?.[0]?.[0] : "";
      const buyer = name.slice(0, 1).toUpperCase() + name.slice(1);
      return [
        renderText(buyer, { x: leftMargin, y: y + 22, size: 64, fill: colours.ink }),
        `<path d="M250 ${y}H1128" stroke="#d9d5cb" stroke-width="4"/>`,
        renderBox(300 + participantIndex * 130, {
          y,
          width: 300,
          label: messages.sees(String(stockRead)),
          fill: "#fbfaf7",
          ink: colours.ink,
        }),
        renderBox(740 + participantIndex * 130, {
          y,
          width: 230,
          label: messages.pays,
          fill: colours.bad,
          ink: "#fbfaf7",
        }),
      ].join("");
    })
    .join("");
}

type Box = {
  readonly y: number;
  readonly width: number;
  readonly label: string;
  readonly fill: string;
  readonly ink: string;
};

function renderBox(x: number, { y, width, label, fill, ink }: Box): string {
  const frame = `<rect x="${x}" y="${y - 46}" width="${width}" height="92" fill="${fill}" stroke="${colours.ink}" stroke-width="4"/>`;
  return `${frame}${renderText(label, { x: x + width / 2, y: y + 21, size: 60, fill: ink, anchor: "middle" })}`;
}

type Grid = {
  readonly columns: number;
  readonly size: number;
  readonly isBad: (index: number) => boolean;
};

function renderGrid(count: number, { columns, size, isBad }: Grid): string {
  const step = (1200 - 2 * leftMargin + 8) / columns;
  return Array.from({ length: count }, (_, index) => {
    const [x, y] = [
      leftMargin + (index % columns) * step,
      128 + Math.floor(index / columns) * (size + 8),
    ];
    return renderSquare(x, y, size, isBad(index) ? colours.bad : "#a9c8b8");
  }).join("");
}

function renderSquare(x: number, y: number, size: number, fill: string): string {
  return `<rect x="${Math.round(x)}" y="${y}" width="${size}" height="${size}" fill="${fill}"/>`;
}

type TextPlacement = {
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly fill: string;
  readonly anchor?: string;
};

function renderText(label: string, { x, y, size, fill, anchor = "start" }: TextPlacement): string {
  return `<text x="${x}" y="${y}" font-size="${size}" fill="${fill}" text-anchor="${anchor}">${label}</text>`;
}

/** Formats the share of the demo member Asha in the only bill of a ledger snapshot. */
function formatShare({ groups }: LedgerSnapshot): string {
  const [group] = groups;
  const asha = group?.members.find(({ name }) => name === "Asha")?.member;
  const share = group?.journals[0]?.postings.find(
    ({ member, kind }) => member === asha && kind === "EXPENSE_SHARE",
  );
  if (share === undefined) throw new Error("a book without Asha's share");
  return formatThousands(-BigInt(share.minor));
}
