import type pg from "pg";
import { encodePayload } from "../delivery/event.ts";
import { add, consume, join, type Ledger, orThrow, record } from "../index.ts";
import { seededBits } from "../journal/uuidv7.ts";
import { ANN, eventsFile, expense, id } from "./event-fixtures.ts";
import { connect, now } from "./server-ledgers.testing.ts";

// Concurrent writers, and a record of their events' true order that depends on nothing in the outbox.

/** A committed event. The times are ticks of one counter, which all writers share. */
export type WrittenEvent = {
  /** The title of the event's expense. */
  readonly label: string;
  readonly group: string;
  readonly writer: WriterName;
  readonly transaction: string;
  /** The lock that the writer held from this event until its commit, if any. */
  readonly lock: string | undefined;
  readonly startedAt: number;
  readonly finishedAt: number;
  readonly committedAt: number;
};

const groups = ["91", "92", "93"].map(id);

/** Creates the groups, and the application's own tables. */
export async function setUpStress(ledger: Ledger, owner: pg.Client): Promise<void> {
  const members = eventsFile().groups[0]?.members ?? [];
  orThrow(
    await record(ledger, {
      groups: groups.map((group) => ({ id: group, name: group, members })),
      events: [],
    }),
  );
  await owner.query(`
    create table requests (label text);
    create table bills as select group_id, 0 as edits from groups;
    grant select, insert, update on requests, bills to ledger_app`);
}

type Random = (count: number) => number;
type Write = {
  readonly client: pg.Client;
  readonly group: string;
  readonly labels: readonly string[];
  readonly random: Random;
};

const insertSql = `
  insert into outbox (event_id, group_id, event_type, payload)
  select (event ->> 'id')::uuid, $1, event ->> 'type', event from unnest($2::jsonb[]) as event`;

/** Each writes one event for each label, in order. */
const writers = {
  add: {
    lock: "group",
    write: async ({ client, group, labels }: Write) => {
      const ledger = await join(client, { exactNames: true });
      for (const title of labels)
        orThrow(await add(ledger, { group, title, amount: "3 EUR", paid: ANN }, now()));
    },
  },
  record: {
    lock: "group",
    write: async (write: Write) => {
      orThrow(await record(await join(write.client), { events: buildEvents(write) }));
    },
  },
  sql: {
    lock: undefined,
    write: (write: Write) =>
      write.client.query(insertSql, [write.group, buildEvents(write).map(encodePayload)]),
  },
  // One statement waits for a row, and then inserts.
  "sql after a wait": {
    lock: "bill",
    write: (write: Write) =>
      write.client.query(
        `with edited as (update bills set edits = edits + 1 where group_id = $1 returning 1) ${insertSql}, edited`,
        [write.group, buildEvents(write).map(encodePayload)],
      ),
  },
};

type WriterName = keyof typeof writers;

let clock = 0;

/** Runs this many transactions on each of five connections at once, and returns the events that were committed. */
export async function runWriters(
  url: string,
  seed: string,
  transactions: number,
): Promise<readonly WrittenEvent[]> {
  const runConnection = async (connection: number) => {
    const client = await connect(url);
    const events: WrittenEvent[] = [];
    for (let index = 0; index < transactions; index += 1)
      events.push(...(await runTransaction(client, `${seed}.${connection}.${index}`)));
    return events;
  };
  return (await Promise.all([1, 2, 3, 4, 5].map(runConnection))).flat();
}

async function runTransaction(
  client: pg.Client,
  transaction: string,
): Promise<readonly WrittenEvent[]> {
  const random = createRandom(transaction);
  const events: Omit<WrittenEvent, "committedAt">[] = [];
  await client.query("begin");
  if (random(3) > 0) await client.query("insert into requests values ($1)", [transaction]);
  // Each transaction takes at most one lock per group, in the same order, so there is no deadlock.
  for (const group of groups.filter(() => random(2) === 0)) {
    const savepointEnd = [undefined, undefined, "release", "rollback to"][random(4)];
    if (savepointEnd !== undefined) await client.query("savepoint step");
    const written = await writeEvents({ client, group, random }, transaction);
    if (savepointEnd !== undefined) await client.query(`${savepointEnd} savepoint step`);
    if (savepointEnd !== "rollback to") events.push(...written);
  }
  const commits = random(6) > 0;
  await client.query(commits ? "commit" : "rollback");
  const committedAt = ++clock;
  return commits ? events.map((event) => ({ ...event, committedAt })) : [];
}

async function writeEvents(write: Omit<Write, "labels">, transaction: string) {
  const { group, random } = write;
  const names = Object.keys(writers) as WriterName[];
  const writer = names[random(names.length)] ?? "sql";
  const labels = ["a", "b", "c"]
    .slice(random(3))
    .map((letter) => `${transaction}.${group.slice(-1)}${letter}`);
  const lock = writers[writer].lock && `${writers[writer].lock} ${group}`;
  const startedAt = ++clock;
  await writers[writer].write({ ...write, labels });
  return labels.map((label) => ({
    label,
    group,
    writer,
    transaction,
    lock,
    startedAt,
    finishedAt: ++clock,
  }));
}

/** Builds expenses whose ids are in no order. */
function buildEvents({ group, labels, random }: Write) {
  const newId = () => id(random(2 ** 48).toString(16));
  return labels.map((title) => ({
    ...expense({ event: newId(), expense: newId(), minor: 300n }),
    group,
    title,
  }));
}

function createRandom(seed: string): Random {
  const bits = seededBits(seed);
  return (count) => Number(bits(48) % BigInt(count));
}

/** Polls with a consumer that often fails, until `writing` has ended. Returns the labels of the batches that it handled. */
export async function consumeWhile(
  ledger: Ledger,
  writing: Promise<unknown>,
): Promise<readonly string[]> {
  const random = createRandom("consumer");
  const labels: string[] = [];
  const outage = new Error("the consumer failed");
  const poll = (canFail: boolean) =>
    consume(ledger, { consumer: "mirror", size: 1 + random(7) }, async (events) => {
      if (canFail && random(4) === 0) throw outage;
      labels.push(...events.map(({ payload }) => Object(payload).title));
    }).then(orThrow, (error) => {
      if (error !== outage) throw error;
    });
  let isWriting = true;
  const stop = () => {
    isWriting = false;
  };
  writing.then(stop, stop);
  while (isWriting) await poll(true);
  await poll(false);
  return labels;
}

/** Lists the events that arrived before an event that their writer could see. */
export function findOvertaking(
  written: readonly WrittenEvent[],
  labels: readonly string[],
): readonly string[] {
  const byLabel = new Map(written.map((event) => [event.label, event]));
  const arrived = labels.flatMap((label) => byLabel.get(label) ?? []);
  return arrived.flatMap((event, index) => {
    const overtaken = arrived.slice(index + 1).find((later) => couldSee(event, later));
    return overtaken === undefined
      ? []
      : `${event.label} (${event.writer}) before ${overtaken.label}`;
  });
}

function couldSee(event: WrittenEvent, other: WrittenEvent): boolean {
  if (other.committedAt < event.startedAt) return true;
  const isSerial =
    event.transaction === other.transaction ||
    (event.lock !== undefined && event.lock === other.lock);
  return isSerial && other.finishedAt < event.finishedAt;
}
