import { afterAll, beforeAll, test } from "vitest";
import { type RaceServer, startServer } from "../database/start-server.ts";
import { compareSearches } from "./compare-searches.testing.ts";
import type { RaceProgram } from "./programs.testing.ts";

// These conditions have no known witness, and are kept as a precaution:
// - the same participant: the state space already orders a participant's steps;
// - `exclusiveLocks`: LOCK and DDL are opaque, so they and their transaction's end depend on every step;
// - `areSerializable` at an end: `hasWritten` covers it unless neither transaction has written;
// - `isUsable`: if rows made two steps independent all the same, the next run would restart the search;
// - `collide(one.addedKeys, other)`: statements are compared in both directions, and `changesResult` covers a commit;
// - `serializableTables`: it needs rows that move between pages, beside two serializable transactions.

/**
 * A race that needs one condition of dependence.ts or row-dependence.ts: without it, the reduction mispredicts an
 * interleaving. Its `schema` adds to `baseSchema`.
 */
type Witness = Partial<Omit<RaceProgram, "participants">> & {
  readonly condition: string;
  readonly when: string;
  /** The statements of each participant. */
  readonly calls: readonly string[];
};

// The schema has no functions, because their hazards would make more steps depend on each other.
const baseSchema = `create table a (id int primary key, n int); insert into a values (1, 0), (2, 0);
  create table b (n int); insert into b values (0)`;
const childSchema = "create table child (a int references a)";
const timeSchema = "create table exact_1 (at timestamptz); create table exact_2 (at timestamptz)";
const timeRule = "select (table exact_1) < (table exact_2)";
const [updateFirst, updateSecond] = [
  "update a set n = 1 where id = 1",
  "update a set n = 2 where id = 2",
];
const rowOrderRule = "select id = 1 from a limit 1";

// `ifToggled` sends a statement only between the two updates of `toggle`, so the serial orders, which run first, lack it.
const toggle = "update b set n = 1; update b set n = 0";
const ifToggled = (statement: string) => `select 1 - n from b; if-zero ${statement}`;

const tableWitnesses: readonly Witness[] = [
  {
    condition: "dependsOnAll",
    when: "a table lock blocks a reader",
    calls: ["select n from b", "begin; lock table b; commit"],
  },
  {
    condition: "areIdsRead",
    when: "the rule compares the transaction ids in two tables",
    calls: [updateFirst, "update b set n = 1"],
    rule: "select a.xmin::text::bigint < b.xmin::text::bigint from a, b where id = 1",
  },
  {
    condition: "readsClock",
    when: "two tables record the clock",
    schema: timeSchema,
    calls: [
      "insert into exact_1 values (clock_timestamp())",
      "insert into exact_2 values (clock_timestamp())",
    ],
    rule: timeRule,
  },
  {
    condition: "areStartsRead",
    when: "two tables record the start of a transaction",
    schema: timeSchema,
    calls: ["insert into exact_1 values (now())", "insert into exact_2 values (now())"],
    rule: timeRule,
  },
  {
    condition: "affectsLockQueue",
    when: "one commit resumes waiters on two tables, which then draw from one sequence",
    schema: "create sequence s",
    calls: [
      "begin; select from a, b for update; commit",
      `${updateFirst} returning nextval('s')`,
      "begin; select 1; update b set n = 1 returning nextval('s'); commit",
    ],
  },
  {
    condition: "areSerializable and hasWritten",
    when: "a read before a write makes the writer fail",
    level: "serializable",
    calls: [
      "begin; table b; update a set n = 1; rollback",
      "update b set n = 1",
      "begin; table a; rollback",
    ],
  },
  {
    condition: "keepsSnapshot",
    when: "a query of one table fixes the snapshot of another",
    level: "repeatable read",
    calls: ["begin; select n from a; select n from b; commit", "update b set n = 1"],
  },
  {
    condition: "appends",
    when: "a call reads the sequence of a log table",
    schema: "create table log (id serial)",
    logs: ["log"],
    calls: ["select is_called from log_id_seq", "begin; insert into log default values; rollback"],
  },
  {
    condition: "changedLogs",
    when: "an insert into a log table waits for a delete",
    schema: "create table log (id serial primary key); insert into log values (1)",
    logs: ["log"],
    calls: ["begin; delete from log; commit", "insert into log default values"],
  },
  {
    condition: "writes and locks",
    when: "a row lock blocks an update",
    calls: [
      `begin; ${updateFirst}; commit`,
      "begin; select from a where id = 1 for update; commit",
    ],
  },
  {
    condition: "takesSnapshot",
    when: "a query sees a committed delete",
    calls: ["select n from a where id = 1", "delete from a where id = 1"],
  },
  {
    condition: "tableRuns",
    when: "application code writes separate rows, and only a later run reads their order",
    isSqlOnly: false,
    calls: [`${updateFirst}; ${toggle}`, `${updateSecond}; ${ifToggled("select id from a")}`],
  },
];

const rowWitnesses: readonly Witness[] = [
  {
    condition: "unknown rows",
    when: "a statement that is not analyzed writes a row",
    calls: ["select n from a where id = 1", `with changed as (${updateFirst}) select`],
  },
  {
    condition: "drawsId",
    when: "inserts into two tables draw from one sequence",
    schema: "create table c (id serial); create table d (like c including defaults)",
    calls: ["insert into c default values", "insert into d default values"],
  },
  {
    condition: "keyShareLocks and blocksKeyChecks",
    when: "a row lock blocks a foreign key check",
    schema: childSchema,
    calls: [
      "begin; insert into child values (1); commit",
      "begin; select from a where id = 1 for update; commit",
    ],
  },
  {
    condition: "checksKeys",
    when: "a foreign key check blocks a row lock",
    schema: childSchema,
    calls: [
      "begin; insert into child values (1); commit",
      "select id from a where id = 1 for update",
    ],
  },
  {
    condition: "changesKeyChecks",
    when: "a foreign key refers to a new row",
    schema: childSchema,
    calls: ["insert into a values (3, 0)", "insert into child values (3)"],
  },
  {
    condition: "addedKeys",
    when: "two inserts add the same key",
    calls: [
      "begin; insert into a values (3, 1); rollback",
      "begin; insert into a values (3, 2); rollback",
    ],
  },
  {
    condition: "removedKeys",
    when: "an insert reuses a deleted key",
    calls: ["begin; delete from a where id = 1; commit", "insert into a values (1, 1)"],
  },
  {
    condition: "generator",
    when: "two sequences generate the same key",
    schema: "create table c (id bigint primary key); create sequence s; create sequence t",
    calls: [
      "begin; insert into c values (nextval('s')); rollback",
      "insert into c values (nextval('t'))",
    ],
  },
  {
    condition: "versions",
    when: "a query sees a committed insert",
    calls: ["select n from a where id = 3", "insert into a values (3, 0)"],
  },
  {
    condition: "every value",
    when: "two lists of keys share only one",
    calls: ["select sum(n) from a where id in (1, 3)", "update a set n = 1 where id in (1, 2)"],
  },
  {
    condition: "orderedTables",
    when: "the rule reads unsorted rows",
    calls: [updateFirst, updateSecond],
    rule: rowOrderRule,
  },
  {
    condition: "relied.tables",
    when: "only a later run reads unsorted rows",
    calls: [`${updateFirst}; ${toggle}`, `${updateSecond}; ${ifToggled("select id from a")}`],
  },
  {
    condition: "hasHelped",
    when: "only a later run cannot be judged by rows",
    schema: "create sequence s; create table c (n int)",
    calls: [
      `insert into c values (1); ${toggle}`,
      `insert into c values (2); ${ifToggled("select n, setval('s', 1) from c")}`,
    ],
  },
  {
    condition: "unstableColumns",
    when: "a key differs in every run",
    schema: "create table token (id int)",
    calls: [
      "begin; insert into token values (:run); commit",
      "begin; select count(*) from token where id = :run; select count(*) from token where id = :run; commit",
    ],
  },
  {
    condition: "relied.columns",
    when: "a key differs in every run, and two steps first use it in different runs",
    schema: "create table token (id int)",
    calls: [
      `${updateFirst}; ${ifToggled("insert into token values (:run)")}; select n from b`,
      "update b set n = 1 returning (select n from a where id = 1); if-zero select count(*) from token where id = :run; update b set n = 0",
    ],
  },
];

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

test.for(
  [...tableWitnesses, ...rowWitnesses].map(
    (witness) => [witness.when, witness.condition, witness] as const,
  ),
)(
  "the reduction and exhaustive search agree when %s (%s)",
  async ([, , { calls, schema = "", ...options }]) => {
    await compareSearches(server, {
      level: "read committed",
      // A broken rule leaves out the second pass and the sample of skipped interleavings. Every response is still compared.
      rule: "select false",
      ...options,
      schema: `${baseSchema}; ${schema}`,
      participants: calls.map((call) => call.split("; ")),
    });
  },
);
