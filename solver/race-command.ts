import { readFileSync } from "node:fs";
import { command, type Flags } from "@receipts/command-line/command-table.ts";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import { countMax, formatFlags, resultFlags } from "./command-line.ts";
import { ignorableOrders } from "./race/common/ignored-orders.ts";
import { runsMaxDefault, stepsMaxDefault } from "./race/common/limits.ts";
import type { IsolationLevel, RaceCommandContext } from "./race/front-ends/command-options.ts";

const levelsByFlagValue: Readonly<Record<string, readonly IsolationLevel[]>> = {
  "read-committed": ["read committed"],
  "repeatable-read": ["repeatable read"],
  serializable: ["serializable"],
  all: ["read committed", "repeatable read", "serializable"],
};

/** The line width when the output is not a terminal. */
const widthDefault = 100;

const applicationFlags = {
  setup: {
    valueName: "command",
    description: "shell command that creates the application's tables and rows",
  },
  serve: {
    valueName: "command",
    description: "shell command that starts the application on the port $PORT",
  },
  prepare: {
    valueName: "command",
    description:
      "shell command that runs once after the setup, with the application at $YICHUS_URL",
  },
  scan: {
    valueName: "command",
    description:
      "shell command, such as an API test suite, whose requests to $YICHUS_URL are recorded and raced",
  },
  save: {
    valueName: "directory",
    description:
      "write each finding of --scan as a settings file, with its requests and rows, to this new directory",
  },
  call: {
    valueName: "call",
    description: "a concurrent call: 'NAME: METHOD /path [BODY]' or 'NAME: $ COMMAND'",
    many: "repeated",
  },
  header: {
    valueName: "header",
    description: "'Header: value' for all requests, or 'NAME: Header: value' for one",
    many: "repeated",
  },
  rule: {
    valueName: "sql",
    description:
      "a query run after every interleaving: false fails the race, no row or null adds a note",
    many: "repeated",
  },
  restart: {
    description: "start the application again for every interleaving, to clear its memory",
  },
  noSandbox: {
    description: "run the application without bubblewrap; it can then reach your real database",
  },
} as const satisfies Flags;

export const raceCommand = command({
  name: "race",
  description:
    "run every interleaving of SQL transactions, or of an application's requests, on a temporary PostgreSQL server",
  notes: `
The file is plain SQL, which psql can also run. Marker comments divide it into sections:

  -- race: selling the last ticket
  -- setup
  create table products (id int primary key, stock int not null);
  insert into products values (1, 1);
  -- transaction ana
  begin;
  select stock from products where id = 1;
  update products set stock = /*stock*/1 - 1 where id = 1 and /*stock*/1 > 0;
  commit;
  -- transaction ben, retries 1
  …
  -- rule: stock is never negative
  select stock >= 0 from products;

/*stock*/1 is replaced by the value of the column stock that this transaction read earlier; the 1 is a
placeholder. In a rule, /*ana.stock*/1 is the value that ana read. A rule is broken if any row is false.
Without a rule, an interleaving fails if no serial order has its outcome or its errors; a serialization
failure is reported as needing a retry. The setup may be the output of pg_dump.

To race an unchanged application in any language (experimental), give its commands and calls as options, or
in a .json settings file. yichus starts one copy of the application for each call, with DATABASE_URL and the
PG* variables set to a proxy that schedules its statements. Without a rule, the tables and the HTTP statuses
must match a serial order. Everything runs inside bubblewrap, where no other database is reachable.

--scan finds the calls itself. It runs its command once, and races each request that wrote against a copy of
itself and against the next requests that touch its rows, with one preemption unless --preemptions is given.
Rules are checked in addition to the serial orders. A scan exits with 1 if a race is BROKEN or not decided, and
with 2 if no request wrote. With --expect, it fails only for a new or worse finding, or an expected race that is
missing or not decided. To use --suggest or --replay on a finding, race the file that --save writes.

To log in, send requests to $YICHUS_URL in --prepare, and append lines such as TOKEN=abc to the file
$YICHUS_VALUES. A path, header or body can then contain {{TOKEN}}, and a command gets $TOKEN. A call that is a
command can send several requests to $YICHUS_URL, and has the status of the last one.

--suggest applies each fix on the way to the server. It edits no file, and does not change the exit code.

A failure ends with a schedule. --replay runs that one interleaving again, for debugging. It is an error if the
calls or their statements have changed since, and a replay that passes says nothing about other interleavings.

yichus starts a temporary server and connects to no other. PostgreSQL 15 or newer must be installed; set
POSTGRES_BINDIR to choose an installation.

Examples:
  yichus race last-ticket.sql
  yichus race last-ticket.sql --level all --result race.json
  yichus race last-ticket.sql --level all --expect race.json
  yichus race --setup ./migrate --serve './serve --port $PORT' --scan 'npm run test:api'
  yichus race --setup 'python manage.py migrate' --serve 'gunicorn shop.wsgi -b 127.0.0.1:$PORT' \\
    --call 'ana: POST /buy' --call 'ben: POST /buy' --rule 'select count(*) <= 1 from orders'

Exit codes: 0 no interleaving breaks a rule, or none within --preemptions, or the result matches --expect,
even if it is undecided; 1 an interleaving breaks a rule,
--strict finds a database error or unchecked interleavings, the result differs from --expect, or the race
is undecided; 2 could not run, and no result was written, or the schedule of --replay does not fit.`,
  operands: {
    file: {
      description:
        "SQL file with the setup, transactions and rules, or a .json file with an application's settings",
      reads: true,
      isOptional: true,
    },
  },
  flags: {
    level: {
      valueName: "level",
      description: "isolation level of the transactions (default: read-committed)",
      choices: Object.keys(levelsByFlagValue),
    },
    ...resultFlags,
    report: {
      valueName: "file",
      description: "write a self-contained HTML page that replays the interleavings",
      writes: true,
    },
    expect: {
      valueName: "file",
      description: "an earlier result whose verdicts and counts must match",
      reads: true,
    },
    strict: {
      description:
        "also fail when a transaction ends in a database error, such as a deadlock, or when overlapping writes were not fully checked or --preemptions left interleavings out",
    },
    runs: {
      valueName: "n",
      description: "run at most this many interleavings per isolation level",
      range: [1, countMax],
      default: runsMaxDefault,
    },
    steps: {
      valueName: "n",
      description: "run at most this many steps in one interleaving",
      range: [1, countMax],
      default: stepsMaxDefault,
    },
    preemptions: {
      valueName: "n",
      description:
        "check only the interleavings with at most this many preemptions; the verdict says BOUNDED",
      range: [0, countMax],
    },
    ignoreOrder: {
      valueName: "order",
      description:
        "assume that nothing depends on the order of unsorted rows or of generated ids, to run fewer interleavings",
      choices: ignorableOrders,
      many: "repeated",
    },
    first: {
      description: "stop at the first interleaving that breaks a rule, without counting the others",
    },
    fullTrace: {
      description: "print every step of a long failing interleaving, without folding any",
    },
    suggest: {
      description:
        "after a failure, race the calls again with stronger isolation levels and FOR UPDATE, and print which fixes hold",
    },
    replay: {
      valueName: "schedule",
      description:
        "run only the interleaving that a failure printed, with the application's output and without time limits",
    },
    logs: {
      valueName: "tables",
      description:
        "comma-separated tables in which the order, serial ids and times of inserted rows do not matter",
    },
    ignoreTable: {
      valueName: "table",
      description:
        "leave a table, such as an audit or session table, out of the comparison with serial orders",
      many: "repeated",
    },
    ...applicationFlags,
    ...formatFlags,
  },
  run: async ({ file, level, ...options }, { out, error, write, progress }) => {
    const { runRaceCommand } = await import("./race/race-task.ts");
    const { stdout } = process;
    return runRaceCommand(
      file,
      { ...options, levels: level === undefined ? undefined : levelsByFlagValue[level] },
      {
        read: readBytes,
        write,
        out,
        error,
        progress,
        width: stdout.isTTY ? stdout.columns : widthDefault,
      },
    );
  },
});

const readBytes: RaceCommandContext["read"] = (path) => {
  try {
    return { ok: true, value: readFileSync(path) };
  } catch (error) {
    return { ok: false, error: describeFsError(error) };
  }
};
