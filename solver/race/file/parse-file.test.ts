import { expect, test } from "vitest";
import { decodeText } from "./decode.ts";
import { fillMarks, type Value } from "./marks.ts";
import { parseRaceFile } from "./parse-file.ts";
import { isStatement, readScript } from "./statements.ts";

const plain = `-- race: selling
-- setup
create table t (id int);
-- transaction ana
begin;
select id from t;
commit;
-- transaction ben, retries 2
update t set id = 1;
-- rule: one row
select count(*) = 1 from t;
`;

function parsed(text: string) {
  const result = parseRaceFile(text);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  const { title, setup, transactions, rules } = result.file;
  return {
    title,
    setup: setup.map((statement) => statement.text),
    transactions: transactions.map(({ name, retries, statements }) => ({
      name,
      retries,
      statements: statements.map(({ text: sql }) => sql),
    })),
    rules: rules.map(({ name, text: sql }) => [name, sql]),
  };
}

const expected = {
  title: "selling",
  setup: ["create table t (id int)"],
  transactions: [
    { name: "ana", retries: 0, statements: ["begin", "select id from t", "commit"] },
    { name: "ben", retries: 2, statements: ["update t set id = 1"] },
  ],
  rules: [["one row", "select count(*) = 1 from t"]],
};

const bigEndian = (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le").swap16();

/** The same file as people save it. */
const spellings: readonly (readonly [string, Uint8Array])[] = [
  ["UTF-8", Buffer.from(plain)],
  ["a byte order mark", Buffer.from(`\uFEFF${plain}`)],
  ["UTF-16, little end first", Buffer.from(`\uFEFF${plain}`, "utf16le")],
  ["UTF-16 without a mark", Buffer.from(plain, "utf16le")],
  ["UTF-16, big end first", bigEndian(plain)],
  ["CRLF", Buffer.from(plain.replaceAll("\n", "\r\n"))],
  ["no-break spaces", Buffer.from(plain.replaceAll(" ", "\u00A0"))],
  ["CR", Buffer.from(plain.replaceAll("\n", "\r"))],
  ["capitals in marks", Buffer.from(plain.replace(/^-- \w+/gm, (mark) => mark.toUpperCase()))],
  ["marks without a space", Buffer.from(plain.replaceAll("-- ", "--"))],
  ["marks set in, with spaces after", Buffer.from(plain.replace(/^(--.*)$/gm, "  $1  "))],
  ["more dashes", Buffer.from(plain.replaceAll("-- ", "---- "))],
  ["a title above", Buffer.from(`-- made by hand\n\n${plain}`)],
  ["no comma", Buffer.from(plain.replace(", retries", " retries"))],
  [
    "a colon after every mark",
    Buffer.from(plain.replace("-- setup", "-- setup:").replaceAll("transaction ", "transaction: ")),
  ],
];

test.for(spellings)("a file with %s is the same race", ([, octets]) => {
  const decoded = decodeText(octets);
  expect(parsed(decoded.ok ? decoded.text : decoded.why)).toEqual(expected);
});

/** What is changed, and what is said: the line first. */
const faults: readonly (readonly [string, string | RegExp, string, string])[] = [
  ["nothing", /[\s\S]*/, "", "1: found no transactions; a race needs at least two"],
  ["one transaction", /-- transaction ben[\s\S]*?(?=-- rule)/, "", "8: found only one transaction"],
  ["SQL before the setup", "-- setup", "", "3: expected -- setup or -- transaction NAME"],
  ["two setups", "-- rule: one row", "-- setup", "10: duplicate setup; the first is on line 2"],
  ["a setup with more words", "-- setup", "-- setup the tables", "2: expected -- setup"],
  [
    "two of one name",
    "transaction ben, retries 2",
    "transaction ana",
    "8: duplicate name ana; the first is on line 4",
  ],
  [
    "a name of two words",
    "transaction ana",
    "transaction ana buys",
    "4: expected -- transaction NAME",
  ],
  ["no name", "transaction ana", "transaction", "4: expected -- transaction NAME"],
  ["a slip", "transaction ben", "transation ben", "8: expected -- transaction NAME"],
  [
    "a transaction of nothing",
    "update t set id = 1;",
    "",
    "8: the transaction ben has no statement",
  ],
  ["a rule without a name", "-- rule: one row", "-- rule", "10: expected -- rule: DESCRIPTION"],
  [
    "a rule without a colon",
    "-- rule: one row",
    "-- rule one row",
    "10: expected -- rule: DESCRIPTION",
  ],
  ["rules", "-- rule: one row", "-- rules: one row", "10: expected -- rule: DESCRIPTION"],
  ["a rule of nothing", /select count.*/, "", "10: expected one query that returns true when"],
  [
    "a rule of two",
    /select count.*/,
    "$& select true;",
    "11: expected one query that returns true when",
  ],
  [
    "a reader unknown",
    "count(*) = 1",
    "count(*) = /*clara.id*/1",
    "11: in a rule, name the transaction that read id: /*ana.id*/ or /*ben.id*/",
  ],
  [
    "a reader unsaid",
    "count(*) = 1",
    "count(*) = /*id*/1",
    "11: in a rule, name the transaction that read id: /*ana.id*/ or /*ben.id*/",
  ],
  [
    "what another has read",
    "id = 1;",
    "id = /*ana.id*/1;",
    "9: a transaction can use only values that it read itself; write /*id*/",
  ],
  [
    "a command of psql",
    "select id from t;",
    "\\set x 1",
    "6: psql meta-commands are not supported",
  ],
  ["\\gset", "select id from t;", "select id from t \\gset", "6: \\gset is not supported; end the"],
  ["an open quote", "id = 1;", "id = 'a;", "9: this quote is not closed"],
  ["an open parenthesis", "id = 1;", "id = (1;", "9: this statement has a parenthesis that is not"],
  [
    "COPY without its end",
    "(id int);",
    "(id int); copy t from stdin;",
    "3: the COPY data must end",
  ],
  [
    "a spaced unknown name",
    "(*) = 1",
    "(*) = /* anna.id */ 1",
    "11: in a rule, name the transaction",
  ],
];

/** A comment, and the text before which it is inserted. */
const comments: readonly (readonly [string, string])[] = [
  ["/* Ticket 42\n-- transaction old\n*/", "-- race"],
  ["-- Transaction history", "create table"],
  ["-- Transactions table", "create table"],
  ["-- translations", "create table"],
  ["-- Race condition guard", "create table"],
  ["-- Rule: ids are unique", "create table"],
  ["-- Setup", "create table"],
  ["-- rules for the table", "create table"],
  ["-- transaction history", "select id"],
  ["-- rule: read first", "select id"],
  ["-- setup done", "update t"],
];

test.for(comments)("the comment %j before %j is not a marker", ([comment, before]) => {
  const text = plain.replace(before, `${comment}\n${before}`);
  expect(parsed(text)).toEqual(expected);
  expect(parseRaceFile(text)).toMatchObject({ warnings: [] });
});

test("a marker inside a function body, a column list or COPY data is not a marker", () => {
  const setup = `create table u (\n-- transaction id\nid int);
do $$ begin\n-- transaction body\nend $$;
copy u from stdin;\n-- transaction row\n\\.\n`;
  const result = parsed(plain.replace("create table", () => `${setup}create table`));
  expect(result.transactions).toEqual(expected.transactions);
  expect(result.setup).toHaveLength(4);
});

test.for([
  ["-- Transaction history\ninsert into t values (1);\n", "-- transaction ana", 2, "is read as an"],
  ["-- Transaction clara\nselect 1;\n", "-- rule", 3, "starts a transaction"],
] as const)("the ambiguous line %j gets a warning", ([lines, before, count, warning]) => {
  const text = plain.replace(before, `${lines}${before}`);
  expect(parsed(text).transactions).toHaveLength(count);
  expect(parseRaceFile(text)).toMatchObject({
    warnings: [{ message: expect.stringContaining(warning) }],
  });
});

test.for(faults)("a file with %s is refused with its line", ([, from, to, said]) => {
  const result = parseRaceFile(plain.replace(from, to));
  const told = result.ok ? [] : result.problems.map(({ line, message }) => `${line}: ${message}`);
  expect(told.join("\n")).toContain(said);
});

const statementsOf = (sql: string) => readScript(sql).items.filter(isStatement);

const split: readonly (readonly [string, readonly string[]])[] = [
  ["select 1; select 2", ["select 1", "select 2"]],
  ["select ';', \"a;b\", 'it''s;'; ; ", ["select ';', \"a;b\", 'it''s;'"]],
  ["select e'\\';'; select 2", ["select e'\\';'", "select 2"]],
  ["-- one; two\nselect 1 -- three; four\n  + 1;", ["select 1\n  + 1"]],
  ["/* a; b */ select 1 /* c; d */;", ["/* a; b */ select 1 /* c; d */"]],
  ["do $$ begin; end; $$; select $a$;$$;$a$", ["do $$ begin; end; $$", "select $a$;$$;$a$"]],
  ["select '--', 1; select 2", ["select '--', 1", "select 2"]],
  [
    "select 1; /* a /* b */ ; c */ select 2; /* end */",
    ["select 1", "/* a /* b */ ; c */ select 2"],
  ],
  ["select 'a  \n', date'\\'; select a$b$", ["select 'a  \n', date'\\'", "select a$b$"]],
  ["create rule r do (select 1; select 2); end", ["create rule r do (select 1; select 2)", "end"]],
  [
    "create function f() begin atomic select case when true then 1 end; end; commit",
    ["create function f() begin atomic select case when true then 1 end; end", "commit"],
  ],
  ["/*n*/1; select 1", ["/*n*/1", "select 1"]],
];

test.for(split)("%s", ([sql, statements]) => {
  expect(statementsOf(sql).map(({ text }) => text)).toEqual(statements);
});

test("a statement is on the line of its first word", () => {
  const found = statementsOf("\n-- first\nselect 1;\n\n  select\n 2;");
  expect(found.map(({ line }) => line)).toEqual([3, 5]);
});

const read: Readonly<Record<string, Value>> = {
  n: { text: "5", type: "integer" },
  owed: { text: "-5", type: "integer" },
  who: { text: "O'Hara", type: "text" },
  none: { text: null, type: "integer" },
  code: { text: "007", type: "text" },
  price: { text: "-5.50", type: "numeric" },
  whole: { text: "5", type: "numeric" },
  count: { text: "5", type: "bigint" },
  cents: { text: "2000000000", type: "bigint" },
  day: { text: "2024-01-31", type: "date" },
  paid: { text: "t", type: "boolean" },
};

const filled: readonly (readonly [string, string])[] = [
  ["/*n*/1 -/*owed*/0", "5 -(-5)"],
  ["/*code*/0, /*price*/1.0, /*whole*/1 / 2", "'007', (-5.50), '5'::numeric / 2"],
  ["/*count*/0 > 0, /*count*/0 * 9, /*cents*/0", "5 > 0, 5::bigint * 9, 2000000000::bigint"],
  ["/*day*/'2000-01-01' + 1, /*paid*/false", "'2024-01-31'::date + 1, true"],
  ["/*none*/0 + /*none*/0 limit/*n*/1", "null::integer + null::integer limit 5"],
  ["/*who*/'ana' || /*none*/'x'", "'O''Hara' || null"],
  ["/* n */ 1 + /*n*/ 2.5", "5 + 5"],
  ["/*n*/id, /*N of them*/ 1, /*n*/true", "/*n*/id, /*N of them*/ 1, 5"],
  ["/* plain */ 7", "/* plain */ 7"],
];

test.for(filled)("%s is %s", ([sql, sent]) => {
  expect(fillMarks(sql, ({ column }) => read[column])).toBe(sent);
});
