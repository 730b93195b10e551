import { fillMarks } from "../../solver/race/file/marks.ts";
import { parseRaceFile } from "../../solver/race/file/parse-file.ts";
import { isStatement, readScript } from "../../solver/race/file/statements.ts";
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

export const raceSubjects: readonly Subject[] = [
  { name: "race file", inputs: nearly([...demos, withDump]), fewRuns: 200, judge },
];
