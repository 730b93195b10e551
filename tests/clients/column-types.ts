// A race on a row with a column of each common type. Each call reads the row, and saves the version that follows it.

import type { RaceResult } from "../../race/result/race-result.ts";

/** Each type has the value of the setup, and those after one and after two updates. */
const versionsByType: Readonly<Record<string, readonly [string, string, string]>> = {
  bool: ["t", "f", "t"],
  int2: ["-32768", "1", "2"],
  int4: ["-1", "1", "2147483647"],
  int8: ["-9223372036854775808", "1", "2"],
  oid: ["4294967295", "1", "2"],
  float4: ["0.1", "1e10", "NaN"],
  float8: ["0.00001", "1e20", "-Infinity"],
  numeric: ["0.00", "-12.50", "123456789.000000001"],
  money: ["1", "2.50", "3"],
  text: ["", "切符", "c"],
  varchar: ["a", "b", "c"],
  "char(3)": ["a", "b", "c"],
  bytea: ["\\x", "\\x00ff", "\\x01"],
  varbit: ["1", "10", "11"],
  uuid: [1, 2, 3].map((digit) => String(digit).repeat(32)) as [string, string, string],
  json: ['{"a":1}', "[ 2 ]", "3"],
  jsonb: ['{"a":1}', "[2]", "3"],
  date: ["1999-12-31", "infinity", "0044-03-15 BC"],
  time: ["00:00", "12:00:00.25", "23:59"],
  timetz: ["00:00+09", "12:00-03:30", "23:59+00"],
  timestamp: ["1969-07-20 20:17:40.5", "2024-01-01", "infinity"],
  timestamptz: ["2024-01-01 12:00:00.25+00", "2024-07-01 00:00+09", "2025-01-01 00:00+00"],
  interval: ["1 day", "2 months 3 seconds", "-1 hour"],
  inet: ["192.0.2.1", "192.0.2.0/24", "2001:db8::1"],
  point: ["(0,0)", "(1.5,2)", "(3,4)"],
  int4range: ["[1,2)", "[1,3)", "empty"],
  tstzrange: ["[2024-01-01,)", "[2024-01-02,)", "[2024-01-03,)"],
  tsvector: ["a", "a b", "a b c"],
  mood: ["sad", "calm", "glad"],
  pair: ["(1,a)", "(2,b)", "(3,)"],
  "bool[]": ["{}", "{t}", "{t,f}"],
  "int2[]": ["{1}", "{1,2}", "{1,2,3}"],
  "int4[]": ["{1}", "{1,2}", "{1,2,NULL}"],
  "int8[]": ["{1}", "{{1},{2}}", "{1,2,3}"],
  "float8[]": ["{0.1}", "{0.1,1e20}", "{}"],
  "numeric[]": ["{1.0}", "{1.0,2}", "{}"],
  "text[]": ["{a}", '{a,"b c"}', "{a,b,切符}"],
  "varchar[]": ["{a}", "{a,b}", "{a,b,c}"],
  "bytea[]": ["{a}", "{a,b}", "{a,b,c}"],
  "uuid[]": ["{}", `{${"1".repeat(32)}}`, `{${"2".repeat(32)}}`],
  "timestamptz[]": ["{}", "{2024-01-01}", "{2024-01-02}"],
  "jsonb[]": ["{}", "{1}", "{1,2}"],
};

const types = Object.keys(versionsByType);
const columns = [
  "version",
  ...types.map((type) => type.replace("[]", "_array").replace(/\W/g, "")),
];

const toRow = (version: 0 | 1 | 2) =>
  `(${[version, ...Object.values(versionsByType).map((values) => `'${values[version]}'`)]})`;

export const schema = `create type mood as enum ('sad', 'calm', 'glad');
  create type pair as (number int, name text);
  create table versions (${["int", ...types].map((type, index) => `"${columns[index]}" ${type}`)});
  insert into versions values ${toRow(0)}, ${toRow(1)}, ${toRow(2)};
  create table items as select * from versions where version = 0`;

/** Returns the statement that saves a version, whose number is the parameter `placeholder`. */
export function getSaveSql(placeholder: string): string {
  const names = columns.map((column) => `"${column}"`);
  return `update items set (${names}) = (select * from versions where version = ${placeholder})`;
}

/** The results of `summarize` for the race without and with a row lock. */
export const expectedSummaries = {
  unlocked: { isBroken: true, lost: columns.map((column) => `items.${column}`), isMasked: false },
  locked: { isBroken: false, lost: [], isMasked: false },
};

/** Returns a decided race's verdict, the columns in which it differs from a serial order, and whether any value is masked. */
export function summarize({ levels: [level], answers, contents, statements }: RaceResult) {
  if (level?.undecided !== null) throw new Error(`The race is not decided: ${level?.undecided}`);
  const differences = level.outcomes.flatMap(
    ({ violation }) => violation?.closest?.differences ?? [],
  );
  return {
    isBroken: level.broken !== "0",
    lost: [...new Set(differences.flatMap(({ table, subject }) => (table ? subject : [])))],
    isMasked: JSON.stringify([answers, contents, statements]).includes("varies"),
  };
}
