// Programs, settings and expected texts for the tests of the pause pass.

export const settings = {
  source: { path: "race.sql", sha256: "0".repeat(64) },
  levels: ["read committed"],
  runsMax: 200,
} as const;

export const failure = "read committed   with a pause inside a statement: BROKEN";
export const fix = "Sort the keys of each batch.";

/** The statements of ana and ben, and further calls. */
export type Program = readonly (string | readonly string[])[];

export const schema = `create table totals (item int primary key, n int not null default 0);
create table accounts (id int primary key, balance int); insert into accounts select n, 50 from generate_series(1, 6) as n;
create table orders (id serial primary key, account int references accounts);
create function pay(payer int, payee int) returns void language sql as
  'update accounts set balance = balance - 5 where id = payer; update accounts set balance = balance + 5 where id = payee';`;

/** `upsert(2, 1)` adds 1 to the items 2 and 1, in that order. */
export function upsert(...items: readonly number[]): string {
  const values = items.map((item) => `(${item}, 1)`).join(", ");
  return `insert into totals values ${values} on conflict (item) do update set n = totals.n + excluded.n`;
}

export function lockAccounts(order: "asc" | "desc", mode = "update"): string {
  return `select id from accounts order by id ${order} for ${mode}`;
}

/** Returns a race file. A list of statements is a transaction block, and a single one runs in autocommit mode. */
export function createFile(program: Program, setup = "", rule?: string): string {
  const transactions = program.map((call, index) => {
    const statements = typeof call === "string" ? [call] : ["begin", ...call, "commit"];
    return `-- transaction ${["ana", "ben", "cy"][index]}\n${statements.join(";\n")};`;
  });
  const rules = rule === undefined ? [] : [`-- rule: it holds\n${rule};`];
  return [`-- setup\n${schema}${setup}`, ...transactions, ...rules].join("\n");
}

export const oppositeUpserts: Program = [[upsert(1, 2, 3)], [upsert(3, 2, 1)]];

/** `pay_again` catches a deadlock and retries, and so can wake another call of itself forever. */
export const retryingFunction = `create function pay_again(payer int, payee int) returns void language plpgsql as $$
begin loop begin perform pay(payer, payee); return; exception when deadlock_detected then null; end; end loop; end $$;`;
