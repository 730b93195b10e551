import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  commits: "Commits",
  bill: "Bill",
  outbox: "Outbox",
  consumer: "Consumer",
  byCommit: "in time order",
  edits: "committed edits",
  byNumber: "by sequence number",
  byId: "by transaction ID",
  byPosition: "by position, then by seq",
  position: (own: number, ended: number, position: number) =>
    `position max(own\u00a0${own}, ended\u00a0${ended})\u00a0=\u00a0${position}`,
  ended: "highest ended ID",
  seq: (number: number) => `seq ${number}`,
  keepsLast: "keeps the last amount",
  cursor: "cursor",
  watermark: "watermark",
  event: (number: string) => `event ${number}`,
  /** Labels the first or the second of two items. */
  ordered: (position: number, item: string) => `${position === 0 ? "first" : "then"} ${item}`,
  statuses: {
    empty: "no event yet",
    uncommitted: "uncommitted",
    held: "held back",
    ready: "ready",
    delivered: "delivered",
    skipped: "skipped",
  },
  nothingYet: "nothing yet",
  nextPoll: "next poll",
  looksHere: "next poll looks here",
  neverArrives: "never arrives",
  now: "now",
  endsAt: "ends at",
  /** The start of the key, which is shaded like the range that the relay reads. */
  keyTerm: "The relay reads",
  cursorKey: " committed rows after the cursor, which marks the last delivered event.",
  watermarkKey:
    " committed rows after the cursor, up to the watermark: the lowest transaction ID still running.",
  positionKey:
    " committed rows after the cursor, up to the watermark. A position is the greater of the writer’s own ID and the highest ID that had ended at the insert. The sequence number, seq, breaks a tie.",
  provenance: "The outbox is drawn from them, with IDs renumbered from 1.",

  // The status line.
  passed: (writer: string, event: string) =>
    `The cursor passed ${event} before ${writer} committed it.`,
  heldBack: (writer: string, running: string) =>
    `${writer}’s event is held back while ${running}, with the lower ID, is running.`,
  reordered: (writer: string, bill: string, received: string) =>
    `${writer} got an ID first and edited last. The bill is ${bill}, but the consumer ends with ${received}.`,
  tied: (position: number) =>
    `Both events have position ${position}, so the sequence number decides.`,
  willDeliver: (events: readonly string[]) => `The next poll delivers ${events.join(", then ")}.`,
  allDelivered: "The relay has delivered both events.",

  // The description for screen readers.
  describe: (label: string, items: readonly string[]) => `${label}: ${items.join(", then ")}.`,
  nothing: "nothing",
  cursorPosition: (id: number): string => (id === 0 ? "at the start" : `after ${id}`),
};

export type OutboxMessages = typeof messages;

/** The messages of the panel under the outbox puzzles. */
export const outboxMessages = withFallback(messages, importTranslations("outbox"));
