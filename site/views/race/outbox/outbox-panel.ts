import { element, type Markup } from "@receipts/markup/markup.ts";
import type { OutboxScene } from "./outbox-scene.ts";
import { getSortKey, type OutboxRow } from "./outbox-state.ts";
import { describeOutbox } from "./outbox-text.ts";

/** The centre of each writer's slot, in percent of a tier's width. It matches the columns in `race-outbox.css`. */
const slotCentres = [22, 61];

/** Renders three tiers that are joined by arrows: the commits, the outbox and the consumer. */
export function renderOutboxPanel(scene: OutboxScene): Markup {
  const { messages, hasWatermark, hasPosition } = scene;
  const plainKey = hasWatermark ? messages.watermarkKey : messages.cursorKey;
  return element(
    "div",
    {
      class: hasPosition ? "outbox by-position" : "outbox",
      role: "img",
      "aria-label": describeOutbox(scene),
    },
    renderCommits(scene),
    renderRows(scene),
    renderConsumer(scene),
    part(
      "key",
      element("span", {}, messages.keyTerm),
      hasPosition ? messages.positionKey : plainKey,
    ),
  );
}

function renderCommits(scene: OutboxScene): Markup {
  const { messages, hasBill, rows, commits, formatWriter } = scene;
  const slots = renderSlots(commits, (row, slot) =>
    part(
      `commit ${getRowClasses(scene, row)}`,
      small(messages.ordered(slot, hasBill ? formatWriter(row) : "")),
      bold(hasBill ? row.value : formatWriter(row)),
    ),
  );
  const arrows = commits.map((row, slot) =>
    renderArrow(slot, rows.indexOf(row), getRowClasses(scene, row)),
  );
  return [
    hasBill
      ? part("title", bold(messages.bill), small(messages.edits))
      : part("title", bold(messages.commits), small(messages.byCommit)),
    part("tier", commits.length > 0 ? slots : renderEmpty(scene), renderTotal(scene, scene.bill)),
    element("svg", { class: "outbox-arrows sorting" }, arrows),
  ];
}

function renderRows(scene: OutboxScene): Markup {
  const { messages, hasWatermark, rows, cursor, watermark } = scene;
  const slots = renderSlots(rows, (row) =>
    part(
      `event is-${row.status} ${getRowClasses(scene, row)}`,
      part("owner", small(scene.formatOwner(row))),
      scene.formatPlace(row).map((text) => part("place", small(text))),
      bold(scene.formatEvent(row) || "…"),
      small(messages.statuses[row.status]),
    ),
  );
  const watermarkSlot = rows.filter((row) => getSortKey(row) < watermark).length + 1;
  const isPastAllRows = !hasWatermark && cursor === slotCentres.length;
  return [
    part("title", bold(messages.outbox), small(scene.orderLabel)),
    part(
      `rows cursor-${cursor} ${hasWatermark ? `watermark-${watermarkSlot}` : ""}`,
      part("range"),
      slots,
      isPastAllRows ? part("aside", small(messages.looksHere)) : undefined,
      scene.hasPosition
        ? part("aside ended", small(messages.ended), bold(`${scene.ended}`))
        : undefined,
      part("cursor", small(`${messages.cursor} →`)),
      hasWatermark ? part("watermark", small(messages.watermark)) : undefined,
    ),
  ];
}

/** Renders the delivered events. The verdict allows for one more poll, so a finished race also shows that poll. */
function renderConsumer(scene: OutboxScene): Markup {
  const { messages, hasBill, isFinished, rows, delivered, nextPoll } = scene;
  const arrivals = isFinished ? [...delivered, ...nextPoll] : delivered;
  const slots = renderSlots(rows, (row, slot) => {
    if (row.status === "skipped") return part("slot is-faulty", bold(messages.neverArrives));
    if (!arrivals.includes(row)) return undefined;
    return part(
      `event is-${row.status} actor-${row.writer}`,
      row.status === "ready" ? small(messages.nextPoll) : undefined,
      bold(hasBill ? messages.ordered(slot, row.value) : scene.formatEvent(row)),
    );
  });
  const arrows = arrivals.map((row) => {
    const slot = rows.indexOf(row);
    return renderArrow(slot, slot, `is-${row.status} actor-${row.writer}`);
  });
  return [
    element("svg", { class: "outbox-arrows" }, arrows),
    part("title", bold(messages.consumer), hasBill ? small(messages.keepsLast) : undefined),
    part(
      "tier",
      arrivals.length > 0 ? slots : renderEmpty(scene),
      hasBill ? renderTotal(scene, arrivals.at(-1)?.value) : undefined,
    ),
  ];
}

function renderSlots(
  rows: readonly OutboxRow[],
  render: (row: OutboxRow, slot: number) => Markup,
): Markup {
  return slotCentres.map((_, slot) => {
    const row = rows[slot];
    return (row && render(row, slot)) ?? part("slot");
  });
}

function renderEmpty({ messages }: OutboxScene): Markup {
  return part("slot", small(messages.nothingYet));
}

function renderTotal({ messages, isFinished, bill }: OutboxScene, amount?: string): Markup {
  if (amount === undefined) return undefined;
  const isWrong = isFinished && amount !== bill;
  return part(
    isWrong ? "aside is-faulty" : "aside",
    small(isFinished ? messages.endsAt : messages.now),
    bold(amount),
    isWrong ? small(`≠ ${bill}`) : undefined,
  );
}

/** Renders an arrow between two slots. The curve stretches with the panel, and the head keeps its size. */
function renderArrow(fromSlot: number, toSlot: number, className: string): Markup {
  const [from, to] = [slotCentres[fromSlot], slotCentres[toSlot]];
  return element(
    "g",
    { class: className },
    element(
      "svg",
      { viewBox: "0 0 100 100", preserveAspectRatio: "none" },
      element("path", { d: `M${from} 0C${from} 30 ${to} 45 ${to} 80V90` }),
    ),
    element("svg", { x: `${to}%`, y: "100%" }, element("polygon", { points: "0,0 -5,-8 5,-8" })),
  );
}

function getRowClasses({ faultyRow }: OutboxScene, row: OutboxRow): string {
  return `actor-${row.writer}${row === faultyRow ? " is-faulty" : ""}`;
}

/** Renders a part of the panel. The first class is the part's name, and gets the prefix `outbox-`. */
function part(classes: string, ...content: readonly Markup[]): Markup {
  return element("div", { class: `outbox-${classes}`.trim() }, content);
}

function bold(text: string): Markup {
  return element("b", {}, text);
}

function small(text: string): Markup {
  return element("small", {}, text);
}
