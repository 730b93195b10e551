import { dateSchema, idSchema } from "@receipts/formats/ledger/ledger-values.ts";
import * as z from "zod";
import type { Session } from "../store/database.ts";

const common = { id: idSchema, at: z.string(), group: idSchema };
const names = { from: z.string(), to: z.string() };

const noteSchema = z.discriminatedUnion("type", [
  z.object({ type: z.literal("member.added"), ...common, member: idSchema }),
  z.object({
    type: z.literal("member.left"),
    ...common,
    member: idSchema,
    date: dateSchema,
    /** Set when `undo` reversed the member's addition. */
    removed: z.literal(true).optional(),
  }),
  z.object({ type: z.literal("member.returned"), ...common, member: idSchema }),
  z.object({ type: z.literal("member.renamed"), ...common, member: idSchema, ...names }),
  z.object({ type: z.literal("group.renamed"), ...common, ...names }),
  /** Marks the events of its transaction as imported. `table` is evenly's own format. */
  z.object({ type: z.literal("file.imported"), ...common, source: z.enum(["table", "app"]) }),
  /** `undone` lists the events that were undone, and `events` those that undid them. */
  z.object({
    type: z.literal("command.undone"),
    ...common,
    undone: z.array(idSchema),
    events: z.array(idSchema),
  }),
]);

/** An outbox event that moves no money, and so has no journal. */
export type OutboxNote = z.output<typeof noteSchema>;

export const noteTypes: readonly string[] = noteSchema.options.map(({ shape }) => shape.type.value);

/** Parses an outbox payload. Returns undefined unless it is a valid note. */
export function parseNote(payload: string): OutboxNote | undefined {
  return noteSchema.safeParse(JSON.parse(payload)).data;
}

/** Writes a note, unless a retry already did. The caller holds the group's lock. */
export async function writeNote(session: Session, note: OutboxNote): Promise<void> {
  await session.query(
    `insert into outbox (event_id, group_id, event_type, payload)
     values ($1::uuid, $2::uuid, $3, $4::jsonb) on conflict (event_id) do nothing`,
    [note.id, note.group, note.type, JSON.stringify(note)],
  );
  // Mark it delivered, so that the relay skips it.
  await session.query(
    `insert into deliveries values ($1::uuid, $2::uuid, $3::timestamptz)
     on conflict (event_id) do nothing`,
    [note.id, note.group, note.at],
  );
}
