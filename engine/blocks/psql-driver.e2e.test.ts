import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readDriver } from "./drivers.ts";
import { findBlocks } from "./find-blocks.ts";

// Executes the driver as a reader would.

const scratch = fs.mkdtempSync(path.join(tmpdir(), "psql-driver-"));
afterAll(() => fs.rmSync(scratch, { recursive: true }));

/** A part in backticks is an inline value. Returns the output of each part on one line. */
function runCells(parts: readonly string[], variables = {}) {
  const cwd = fs.mkdtempSync(path.join(scratch, "notebook-"));
  const body = parts.map((code) => (code.startsWith("`") ? code : `~~~{psql}\n${code}\n~~~`));
  const cells = findBlocks("a.mdx", `---\nreceipt: a\n---\n${body.join("\n\n")}`, [], {
    isAccepting: true,
  });
  fs.writeFileSync(path.join(cwd, "post.cells.sql"), cells.map(({ code }) => code).join(""));
  fs.writeFileSync(path.join(cwd, "run_cells.sh"), readDriver("run_cells.sh"));
  fs.writeFileSync(path.join(cwd, ".psqlrc"), "\\timing on\n");
  const env = { ...process.env, HOME: cwd, ...variables };
  const ended = spawnSync("sh", ["run_cells.sh", "post.cells.sql"], { cwd, env, encoding: "utf8" });
  const [, ...outputs] = ended.stdout.split(/^\[\[.*\]\]$/m);
  return { ...ended, outputs: outputs.map((text) => text.replaceAll(/\s+/g, " ").trim()) };
}

const notice = "do $$ begin raise notice 'note' using detail = 'more'; end $$;";
const storedLog = `ERROR:  deadlock detected
DETAIL:  Process 7654321 waits for ShareLock on transaction 9; blocked by process 7654322.
Asynchronous notification "jobs" received from server process with PID 7654321.`;
// Only this session checks for a deadlock, and only once the other one waits.
const deadlock = `--| error: true
create extension dblink;
select dblink_connect('other', ''), pg_advisory_lock(1) \\g /dev/null
select dblink_exec('other', $$set deadlock_timeout = '1h'; do 'begin perform pg_advisory_lock(2); end'$$) \\g /dev/null
select dblink_send_query('other', 'select pg_advisory_lock(1)') \\g /dev/null
do 'begin for i in 1..6000 loop exit when exists (select from pg_locks where not granted); perform pg_sleep(0.01); end loop; end';
set deadlock_timeout = 1;
select pg_advisory_lock(2);
select pg_advisory_unlock(1) \\g /dev/null`;
const cases = [
  ["a statement needs no semicolon", "create table t (a text) -- end", "CREATE TABLE"],
  ["COPY gets no blank row from the cell's end", "copy t from stdin;\nx\n\n日本", "COPY 3"],
  ["a transaction can stay open", "begin; delete from t where a = '';", "BEGIN DELETE 1"],
  ["a value sees that transaction", "`{psql} select count(*) from t;`", "2"],
  ["another client does not", "\\! psql -Atc 'select count(*) from t'\nrollback", "3 ROLLBACK"],
  ["a quiet cell hides notices", `--| warning: false\n${notice}`, "DO"],
  ["notices keep their order", `\\echo a\n${notice}\n\\echo b`, "a NOTICE: note DETAIL: more DO b"],
  [
    "an allowed error continues",
    "--| error: true\nselect 1/0;\n\\echo b",
    "ERROR: division by zero b",
  ],
  ["a value has that error's message", "`{psql} :LAST_ERROR_MESSAGE`", "division by zero"],
  [
    "a later value still has that statement's status",
    "`{psql} concat_ws(' ', :'ERROR', :'SQLSTATE', :ROW_COUNT)`",
    "true 22012 0",
  ],
  [
    "a notification has a placeholder for its sender, and keeps its payload",
    "listen jobs;\nnotify jobs, E'PID 7.\\n8';\nunlisten jobs",
    'LISTEN NOTIFY Asynchronous notification "jobs" with payload "PID 7. 8" received from server process with PID <pid1>. UNLISTEN',
  ],
  [
    "a deadlock has one placeholder for each process",
    deadlock,
    expect.stringMatching(
      / DETAIL: Process <pid1> waits .*; blocked by process <pid2>\. Process <pid2> waits .*; blocked by process <pid1>\. HINT/,
    ),
  ],
  [
    "another client's notification has its own placeholder",
    "\\! psql -qc 'listen jobs; notify jobs'",
    'Asynchronous notification "jobs" received from server process with PID <pid3>.',
  ],
  [
    "selected text that looks like those messages keeps its numbers",
    `select '${storedLog}' \\g (format=unaligned tuples_only=on)`,
    storedLog.replaceAll(/\s+/g, " "),
  ],
  [
    "a selected line keeps even the ID of a real process",
    "select format('Process %s waits for a lock; blocked by process %1$s.', pg_backend_pid()) \\g (format=unaligned tuples_only=on)",
    expect.stringMatching(/^Process \d+ .* process \d+\.$/),
  ],
  ["a cell can set a variable", "\\x on\nselect max(a) from t \\gset", "Expanded display is on."],
  ["a value ignores the display settings", "`{psql} :'max'`", "日本"],
  ["a null value is empty, despite a notice", "`{psql} nullif(pg_advisory_unlock(1), false)`", ""],
  ["timing can be on", "\\set day 2026-03-09\n\\timing on", "Timing is on."],
  ["a variable is its text, without a timing", "`{psql} :day`", "2026-03-09"],
  ["a value can look like a timing", "`{psql} 'Time: 1 ms'`", "Time: 1 ms"],
  ["the time zone is UTC", "`{psql} to_timestamp(0)`", "1970-01-01 00:00:00+00"],
  ["queries can be echoed", "\\timing off\n\\set ECHO queries", "Timing is off."],
  ["a value omits its query", "`{psql} 6 * 7`", "42"],
  ["the driver's commands are not echoed", "\\set ECHO all", ""],
  ["a value omits its input", "`{psql} 6 * 8`", "48"],
  [
    "a later cell is echoed, even if it fails",
    "--| error: true\nselect 1/0;",
    expect.stringMatching(/select 1\/0; ERROR: division by zero$/),
  ],
  ["the echo can end", "\\unset ECHO", "\\unset ECHO"],
  ["the log can be shown", "set log_statement = 'all'; set client_min_messages = log", "SET SET"],
  ["a value omits the log", "`{psql} 6 * 9`", "54"],
  ["results can be redirected", "\\set QUIET on\n\\pset recordsep_zero\n\\o /dev/null", ""],
  ["a value is not redirected, and keeps its lines", "`{psql} 'a' || chr(10) || 'b'`", "a b"],
] as const;

const varying = `create table levels with (parallel_workers = 2) as select random() from generate_series(1, 60000);
analyze levels;
explain select * from levels where random < 0.3;
set parallel_setup_cost = 0;
select sum(random) from levels;
create table wide (body text);
insert into wide select repeat('x', 1800) from generate_series(1, 80000);
\\! sleep "\${IDLE_SECONDS:-0}"
explain (analyze, buffers, timing off, summary off) select count(*) from wide;`;

let session: ReturnType<typeof runCells>;
beforeAll(() => {
  const foreign = {
    PGHOST: scratch,
    PGSERVICE: "absent",
    PGDATABASE: "absent",
    PGTZ: "Asia/Tokyo",
  };
  session = runCells([varying, ...cases.map(([, code]) => code)], foreign);
  expect(session.status, session.stdout + session.stderr).toBe(0);
});

test.for(cases)("in one session, with the author's own settings around it, %s", (row) => {
  expect(session.outputs[cases.indexOf(row) + 1]).toEqual(row[2]);
});

test("random rows, their estimate, their parallel sum and the buffer counts of a large table repeat", () => {
  expect(session.outputs[0]).toMatch(/Buffers: shared hit=\d+ read=\d+ dirtied=/);
  expect(session.outputs[0]).toMatch(/rows=1[78]\d{3} /);
  // A background writer would clean buffers while the session is idle.
  expect(runCells([varying], { IDLE_SECONDS: "1" }).outputs[0]).toBe(session.outputs[0]);
});

test.for([
  ["an open quote", "select 'dim;", "unterminated quoted string"],
  ["a value with two rows", "`{psql} values (1), (null)`", "more than one row"],
])("%s stops the session in its line, and the server's data is deleted", ([, code = "", error]) => {
  const first = "--| error: true\n\\echo :HOST";
  const { status, stderr, outputs } = runCells([first, code, "select 'later'"]);
  expect(status).toBe(1);
  expect(stderr).toMatch(/^post\.cells\.sql:[56]: /);
  expect(outputs).toEqual([
    expect.stringMatching(/^\/tmp\//),
    expect.stringContaining(error ?? ""),
  ]);
  expect(fs.existsSync(outputs[0] ?? "")).toBe(false);
});
