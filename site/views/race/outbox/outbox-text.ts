import type { OutboxScene } from "./outbox-scene.ts";
import type { OutboxRow } from "./outbox-state.ts";

/** Explains a fault, a held event or the last poll, for the status line. */
export function explainOutbox(scene: OutboxScene, sentenceSeparator: string): string | undefined {
  const { messages, rows, faultyRow, nextPoll, formatWriter, formatEvent } = scene;
  const [first, second] = rows;
  if (first === undefined || second === undefined) return undefined;
  if (faultyRow !== undefined) {
    return scene.hasBill
      ? messages.reordered(formatWriter(faultyRow), faultyRow.value, second.value)
      : messages.passed(formatWriter(faultyRow), formatEvent(faultyRow));
  }
  if (second.status === "held") return messages.heldBack(formatWriter(second), formatWriter(first));
  const tie = scene.tiedPosition === undefined ? [] : [messages.tied(scene.tiedPosition)];
  if (!scene.isFinished) return tie[0];
  const delivery =
    nextPoll.length > 0 ? messages.willDeliver(nextPoll.map(formatEvent)) : messages.allDelivered;
  return [...tie, delivery].join(sentenceSeparator);
}

/** Describes the whole panel, for screen readers. */
export function describeOutbox(scene: OutboxScene): string {
  const { messages, hasWatermark, bill, cursor, formatOwner, formatEvent } = scene;
  const describe = (label: string, items: readonly string[]) =>
    messages.describe(label, items.length > 0 ? items : [messages.nothing]);
  const describeRow = (row: OutboxRow) =>
    [formatOwner(row), formatEvent(row), messages.statuses[row.status], ...scene.formatPlace(row)]
      .filter(Boolean)
      .join(" ");
  return [
    describe(messages.commits, scene.commits.map(scene.formatWriter)),
    ...(bill === undefined ? [] : [describe(messages.bill, [bill])]),
    describe(`${messages.outbox} ${scene.orderLabel}`, scene.rows.map(describeRow)),
    describe(messages.cursor, [messages.cursorPosition(scene.rows[cursor - 1]?.id ?? 0)]),
    ...(hasWatermark ? [describe(messages.watermark, [`ID ${scene.watermark}`])] : []),
    ...(scene.hasPosition ? [describe(messages.ended, [`${scene.ended}`])] : []),
    describe(messages.consumer, scene.delivered.map(formatEvent)),
    describe(messages.nextPoll, scene.nextPoll.map(formatEvent)),
  ].join(" ");
}
