import { validateHeaderValue } from "node:http";
import { RaceProblem } from "../../race/common/problem.ts";
import { parseSettingsFile } from "../../race/front-ends/applications/settings.ts";
import { parseValues } from "../../race/front-ends/applications/values.ts";
import { parseRaceFile } from "../../race/front-ends/files/parse-file.ts";
import { formatSchedule, parseSchedule } from "../../race/scheduler/schedule.ts";
import { formatBriefStatement } from "../../race/sql/brief-statement.ts";
import { readCommentLocation } from "../../race/sql/comment-location.ts";
import { fillPlaceholders } from "../../race/sql/placeholders.ts";
import { isStatement, readScript } from "../../race/sql/script.ts";
import { readStatementAccess } from "../../race/sql/statement-access.ts";
import { readRepositoryFile } from "./corpus.ts";
import { mutatedTexts } from "./mutate.ts";
import { assertThat, type FuzzSubject, type FuzzVerdict } from "./subject.ts";

const demos = ["last-ticket", "relay-below-watermark", "anomalies/otv"].map((name) =>
  readRepositoryFile(`content/demos/race/${name}.sql`),
);

const raceFileWithDump = String.raw`/* A header /* with a nested comment */ */
-- setup
\restrict key
-- Transaction history
create function f() returns int begin atomic select case when true then 1 end; end;
copy t (a, b) from stdin;
1	it's; \N
\.
-- transaction ana, retries 1
do $x$ begin perform e'\''; end $x$;
-- transaction ben
select "a;b" from t;
`;

function checkRaceFile(text: string): FuzzVerdict {
  const parsed = parseRaceFile(text);
  const lines = text.split(/\r\n?|\n/).length;
  for (const { line, message } of parsed.ok ? parsed.value.warnings : parsed.error) {
    assertThat(line >= 1 && line <= lines && /\S/.test(message), `line ${line}: ${message}`);
  }
  if (!parsed.ok) {
    assertThat(parsed.error.length > 0, "refused without a problem");
    return "rejected";
  }
  const { transactions, rules } = parsed.value.file;
  assertThat(transactions.length >= 2, "fewer than two transactions");
  for (const statement of [...transactions.flatMap(({ statements }) => statements), ...rules]) {
    const { items, problems } = readScript(statement.text);
    const reparsed = items.filter(isStatement).map((item) => item.text);
    assertThat(
      problems.length === 0 && reparsed.length === 1,
      `not one statement: ${statement.text}`,
    );
    assertThat(
      fillPlaceholders(statement.text, () => undefined) === statement.text,
      "filling no placeholders changed the text",
    );
  }
  return "accepted";
}

const settings = `{"title": "t", "setup": "./migrate", "serve": "./serve", "headers": {"Cookie": "a=1"},
"calls": {"ana": "POST /buy?n=1 a=1", "ben": {"request": "GET /é", "headers": {"X": "y"}, "body": [1]}, "cy": "$ ./buy"},
"rules": {"sold once": "select count(*) <= 1 from orders;"}, "logs": ["audit"], "restart": true}`;

function checkSettings(text: string): FuzzVerdict {
  try {
    for (const call of parseSettingsFile("shop.json", text).calls) {
      if ("command" in call) continue;
      assertThat(/^\/[!-~]*$/.test(call.path), `a path that cannot be sent: ${call.path}`);
      for (const [name, value] of call.headers) validateHeaderValue(name, value);
    }
    return "accepted";
  } catch (error) {
    if (!(error instanceof RaceProblem)) throw error;
    assertThat(error.message.startsWith("shop.json:"), `no location: ${error.message}`);
    return "rejected";
  }
}

const values = `# tokens\nexport ANA=abc.def\r\nBEN = "a b"\nEMPTY=''\n`;

function checkValues(text: string): FuzzVerdict {
  try {
    for (const [name, value] of parseValues(text))
      assertThat(
        /^\w+=[^\0\r\n]*$/.test(`${name}=${value}`),
        `not an environment variable: ${name}`,
      );
    return "accepted";
  } catch (error) {
    if (!(error instanceof RaceProblem)) throw error;
    assertThat(/^\$YICHUS_VALUES, line \d+: /.test(error.message), `no location: ${error.message}`);
    return "rejected";
  }
}

const schedules = ["rc-a1b4a3-5d1-7f3a21-91bc04", "ser.orc-a20aa55b35-000-abcdef-123456-fedcba"];

function checkSchedule(text: string): FuzzVerdict {
  const parsed = parseSchedule(text);
  if (!parsed.ok) return "rejected";
  const again = parseSchedule(formatSchedule(parsed.value));
  assertThat(JSON.stringify(again) === JSON.stringify(parsed), "changes when it is printed");
  return "accepted";
}

const statements = [
  `select "a"."n" from public.t "a" left join (t b join t c on true) on b.id = a.id where (a.id in (1, $1) and n = 'it''s'::text)`,
  "with gone as (delete from t where id = 1) update only t set n = 1.5 /*file='a%2Fb.ts%3A4',line:/app/c.rb:1*/",
];

function checkStatement(text: string): FuzzVerdict {
  const statement = { text, parameters: ["7"] };
  const { references } = readStatementAccess(statement, [{ name: "t", columns: ["id", "n"] }]);
  for (const { column } of references.flatMap(({ conditions }) => conditions))
    assertThat(column === 0 || column === 1, `not a column: ${column}`);
  const brief = formatBriefStatement(statement, 60);
  assertThat([...brief].length <= 60 && !/[\n\r]/.test(brief), `not a short line: ${brief}`);
  const location = readCommentLocation(text) ?? "a:1";
  assertThat(/^[^/\n][^\n]*:\d+$/.test(location), `not a relative location: ${location}`);
  return references.length > 0 ? "accepted" : "rejected";
}

export const raceSubjects: readonly FuzzSubject[] = [
  {
    name: "race file",
    inputs: mutatedTexts([...demos, raceFileWithDump]),
    testRunCount: 200,
    check: checkRaceFile,
  },
  {
    name: "race settings",
    inputs: mutatedTexts([settings]),
    testRunCount: 200,
    check: checkSettings,
  },
  {
    name: "race statement",
    inputs: mutatedTexts(statements),
    testRunCount: 200,
    check: checkStatement,
  },
  { name: "race values", inputs: mutatedTexts([values]), testRunCount: 200, check: checkValues },
  {
    name: "race schedule",
    inputs: mutatedTexts(schedules),
    testRunCount: 200,
    check: checkSchedule,
  },
];
