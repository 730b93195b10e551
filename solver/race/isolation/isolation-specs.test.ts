import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { isBegin } from "../run/side.ts";
import { type Server, startServer } from "../server/start-server.ts";
import { type IsolationSpec, readExpected, readSpec } from "./read-spec.testing.ts";
import { runSpec } from "./run-spec.testing.ts";

// PostgreSQL tests its isolation with files that name sessions, steps and orders, and with what comes out. They
// are not part of this project: with ISOLATION_SPECS, a folder that holds `specs` and `expected`, they are run.
// Words of errors differ between versions of the server: take the folder of the one that is used.

let server: Server;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

const own = `
# Two who count up.
setup { create table sums (n int); insert into sums values (1); }
teardown { drop table sums; }
session one
setup { begin isolation level repeatable read; select n from sums; }
step up1 { update sums set n = n + 1; }
step end1 { commit; }
session "two"
step "up2" { update sums set n = n + 1; }
permutation up2 up1 end1
permutation "up1" "up2" "end1"
`;

test("a spec is read and run: who waits, who goes on, and what is refused", async () => {
  const told = await runSpec(server.directory, readSpec(own));
  const refused = "could not serialize access due to concurrent update";
  expect(told).toEqual([
    [refused, "end1", "up1", "up2"],
    ["end1", "up1", "up2 goes on", "up2 waits"],
  ]);
  const expected = `Parsed test spec with 2 sessions

starting permutation: up2 up1 end1
step up2: update sums set n = n + 1;
step up1: update sums set n = n + 1;
ERROR:  ${refused}
step end1: commit;

starting permutation: up1 up2 end1
step up1: update sums set n = n + 1;
step up2: update sums set n = n + 1; <waiting ...>
step end1: commit;
step up2: <... completed>
`;
  expect(readExpected(expected)).toEqual(told);
});

const folder = process.env["ISOLATION_SPECS"] ?? "";
const names = folder === "" ? [] : readdirSync(path.join(folder, "specs")).sort();

// A table without rows declares no test, so this one makes the skip visible.
test.skipIf(folder === "")("PostgreSQL's isolation specs are found in ISOLATION_SPECS", () => {
  expect(names).not.toEqual([]);
});

test.for(names)(
  "PostgreSQL's isolation specs give the expected output: %s",
  async (file, { skip }) => {
    const spec = readSpec(readFileSync(path.join(folder, "specs", file), "utf8"));
    const why = unfit(spec);
    if (why !== undefined) return skip(why);
    const output = path.join(folder, "expected", file.replace(/spec$/, "out"));
    const begins = new Set(
      spec.sessions.flatMap(({ steps }) =>
        steps.filter(({ sql }) => isBegin(sql)).map((it) => it.name),
      ),
    );
    const expected = readExpected(readFileSync(output, "utf8")).map((events) =>
      events.filter((event) => !begins.has(event)),
    );
    const told = await runSpec(server.directory, spec);
    expect(told).toEqual(expected);
  },
);

/** Why a spec says nothing about races. */
function unfit({ sessions, hasConditions }: IsolationSpec): string | undefined {
  const texts = sessions
    .flatMap(({ setup, steps }) => [setup, ...steps.map(({ sql }) => sql)])
    .join();
  if (/deadlock_timeout|lock_timeout|statement_timeout/i.test(texts)) return "it is about clocks";
  if (/\b(?:create|alter|drop|vacuum|reindex|cluster|prepare transaction)\b/i.test(texts)) {
    return "its steps change more than rows";
  }
  if (/\bread only,?\s+deferrable\b/i.test(texts)) return "it waits for a snapshot, not for a lock";
  return hasConditions ? "it says when steps end" : undefined;
}
