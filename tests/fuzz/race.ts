import { validateHeaderValue } from "node:http";
import { settingsFromFile } from "../../solver/race/application/settings.ts";
import { fillMarks } from "../../solver/race/file/marks.ts";
import { parseRaceFile } from "../../solver/race/file/parse-file.ts";
import { isStatement, readScript } from "../../solver/race/file/statements.ts";
import { RaceProblem } from "../../solver/race/problem.ts";
import { nearly } from "./mutate.ts";
import { must, type Subject, type Verdict } from "./subject.ts";
import { textOf } from "./texts.ts";

const demos = ["last-ticket", "relay-below-watermark", "anomalies/otv"].map((name) =>
  textOf(`content/demos/race/${name}.sql`),
);

const withDump = String.raw`/* A header /* with a nested comment */ */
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

function judge(text: string): Verdict {
  const parsed = parseRaceFile(text);
  const lines = text.split(/\r\n?|\n/).length;
  for (const { line, message } of parsed.ok ? parsed.warnings : parsed.problems) {
    must(line >= 1 && line <= lines && /\S/.test(message), `line ${line}: ${message}`);
  }
  if (!parsed.ok) {
    must(parsed.problems.length > 0, "refused without a problem");
    return "refused";
  }
  const { transactions, rules } = parsed.file;
  must(transactions.length >= 2, "fewer than two transactions");
  for (const statement of [...transactions.flatMap(({ statements }) => statements), ...rules]) {
    const { items, problems } = readScript(statement.text);
    const again = items.filter(isStatement).map((each) => each.text);
    must(problems.length === 0 && again.length === 1, `not one statement: ${statement.text}`);
    must(fillMarks(statement.text, () => undefined) === statement.text, "a mark changed the text");
  }
  return "taken";
}

const settings = `{"title": "t", "setup": "./migrate", "serve": "./serve", "headers": {"Cookie": "a=1"},
"calls": {"ana": "POST /buy?n=1 a=1", "ben": {"request": "GET /é", "headers": {"X": "y"}, "body": [1]}, "cy": "$ ./buy"},
"rules": {"sold once": "select count(*) <= 1 from orders;"}, "logs": ["audit"], "restart": true}`;

function judgeSettings(text: string): Verdict {
  try {
    for (const call of settingsFromFile("shop.json", text).calls) {
      if ("command" in call) continue;
      must(/^\/[!-~]*$/.test(call.path), `a path that cannot be sent: ${call.path}`);
      for (const [name, value] of call.headers) validateHeaderValue(name, value);
    }
    return "taken";
  } catch (error) {
    if (!(error instanceof RaceProblem)) throw error;
    must(error.message.startsWith("shop.json:"), `no location: ${error.message}`);
    return "refused";
  }
}

export const raceSubjects: readonly Subject[] = [
  { name: "race file", inputs: nearly([...demos, withDump]), fewRuns: 200, judge },
  { name: "race settings", inputs: nearly([settings]), fewRuns: 200, judge: judgeSettings },
];
