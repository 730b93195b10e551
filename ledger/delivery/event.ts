import type { Event, Split } from "@receipts/formats/ledger/events.ts";
import { eventSchema } from "@receipts/formats/ledger/events.ts";
import * as z from "zod";

export function getEventGroup({ group }: Event): string {
  return group;
}

/** Returns every member that an event names, each once, in the order of their ids. */
export function getEventMembers(event: Event): readonly string[] {
  return [...new Set(listMembers(event))].sort();
}

/**
 * Returns the key of an event's subject: its expense, settlement, write-off or exchange. Events with the same subject
 * are delivered in order.
 */
export function getSubjectKey(event: Event): string {
  return `${event.type.slice(0, event.type.indexOf("."))}:${getSubjectId(event)}`;
}

/** Returns the id of the expense, settlement, write-off or exchange that an event is about. */
export function getSubjectId(event: Event): string {
  if ("expense" in event) return event.expense;
  if ("settlement" in event) return event.settlement;
  return "writeOff" in event ? event.writeOff : event.exchange;
}

/**
 * Returns the event's 1-based position among the events of the same expense, settlement, write-off or exchange.
 * Mirrors the SQL function `place_in_subject`.
 */
export function getSubjectPosition(event: Event): number {
  switch (event.type) {
    case "expense.created":
    case "expense.amended":
      return event.version;
    case "expense.deleted":
      return event.version + 1;
    case "settlement.reversed":
    case "write_off.reversed":
    case "exchange.reversed":
      return 2;
    case "settlement.recorded":
    case "write_off.recorded":
    case "exchange.recorded":
      return 1;
  }
}

/** Returns the event as the JSON text that the outbox stores. */
export function encodePayload(event: Event): string {
  return JSON.stringify(z.encode(eventSchema, event));
}

function listMembers(event: Event): readonly string[] {
  switch (event.type) {
    case "expense.created":
    case "expense.amended":
      return [...event.paidBy.map(({ member }) => member), ...listSplitMembers(event.split)];
    case "settlement.recorded":
    case "exchange.recorded":
      return [event.from, event.to];
    case "write_off.recorded":
      return [event.debtor, event.creditor];
    case "expense.deleted":
    case "settlement.reversed":
    case "write_off.reversed":
    case "exchange.reversed":
      return [];
  }
}

function listSplitMembers(split: Split): readonly string[] {
  switch (split.mode) {
    case "equal":
      return split.among;
    case "exact":
      return split.amounts.map(({ member }) => member);
    case "shares":
      return split.shares.map(({ member }) => member);
    case "percent":
      return split.percents.map(({ member }) => member);
    case "adjustments":
      return [...split.among, ...split.adjustments.map(({ member }) => member)];
  }
}
