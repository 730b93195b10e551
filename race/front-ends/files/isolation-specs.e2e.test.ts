import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type RaceServer, startServer } from "../../database/start-server.ts";
import { describeStatement } from "../../sql/describe.ts";
import { type IsolationSpec, readExpected, readSpec } from "./read-spec.testing.ts";
import { runSpec } from "./run-spec.testing.ts";

// PostgreSQL tests isolation with spec files, which list sessions, steps and permutations, and with expected outputs.
// Those files are not part of this project. To run them, set ISOLATION_SPECS to a directory that contains `specs` and
// `expected`. Error messages differ between server versions, so use the directory of the version that runs.

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

const sampleSpec = `
# Two sessions increment the same counter.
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

test("running an isolation spec reports the steps that wait, resume and fail", async () => {
  const actual = await runSpec(server.directory, readSpec(sampleSpec));
  const errorMessage = "could not serialize access due to concurrent update";
  expect(actual).toEqual([
    [errorMessage, "end1", "up1", "up2"],
    ["end1", "up1", "up2 resumes", "up2 waits"],
  ]);
  const expected = `Parsed test spec with 2 sessions

starting permutation: up2 up1 end1
step up2: update sums set n = n + 1;
step up1: update sums set n = n + 1;
ERROR:  ${errorMessage}
step end1: commit;

starting permutation: up1 up2 end1
step up1: update sums set n = n + 1;
step up2: update sums set n = n + 1; <waiting ...>
step end1: commit;
step up2: <... completed>
`;
  expect(readExpected(expected)).toEqual(actual);
});

const directory = process.env["ISOLATION_SPECS"] ?? "";
const names = directory === "" ? [] : readdirSync(path.join(directory, "specs")).sort();

// `test.for` with an empty list declares no test, so this test makes the skip visible in the report.
test.skipIf(directory === "")(
  "the directory in ISOLATION_SPECS contains PostgreSQL's isolation specs",
  () => {
    expect(names).not.toEqual([]);
  },
);

test.for(names)(
  "PostgreSQL's isolation spec %s gives its expected output",
  async (file, { skip }) => {
    const spec = readSpec(readFileSync(path.join(directory, "specs", file), "utf8"));
    const reason = getSkipReason(spec);
    if (reason !== undefined) return skip(reason);
    const output = path.join(directory, "expected", file.replace(/spec$/, "out"));
    const beginSteps = new Set(
      spec.sessions.flatMap(({ steps }) =>
        steps.filter(({ sql }) => describeStatement(sql).onlyBegins).map((step) => step.name),
      ),
    );
    const expected = readExpected(readFileSync(output, "utf8")).map((events) =>
      events.filter((event) => !beginSteps.has(event)),
    );
    const actual = await runSpec(server.directory, spec);
    expect(actual).toEqual(expected);
  },
);

/** Returns why a spec does not apply to races, or `undefined` if it does. */
function getSkipReason({ sessions, hasConditions }: IsolationSpec): string | undefined {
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
