import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import type { Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { parseCodeBlocks } from "../../../tests/packages/code-blocks.ts";
import { followGuide } from "../../../tests/packages/follow-guide.ts";
import { nightly } from "../../../tests/support/nightly.ts";
import type { Operation } from "../../index.ts";
import { collectOutcomes, transfer, useTestServer } from "./database.testing.ts";
import type { Admitter } from "./index.ts";

const { createDatabase } = await useTestServer({ namesIdsTable: false });

const PATH = [dirname(process.execPath), process.env["PATH"]].join(delimiter);

/** Returns the code blocks of a page, from a heading on. */
function readCodeBlocks(page: string, heading = "# ") {
  const text = readFileSync(`docs/admit/${page}.md`, "utf8");
  return parseCodeBlocks(text.slice(text.indexOf(heading)));
}

function readCodeBlock(page: string, language: string, heading?: string): string {
  const block = readCodeBlocks(page, heading).find((each) => each.language === language);
  return block?.text ?? expect.fail(`${page}.md has no ${language} block.`);
}

/** Creates a directory in which the package is installed. */
function createProject(): string {
  const cwd = mkdtempSync(join(tmpdir(), "yichus-postgres-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  writeFileSync(join(cwd, "package.json"), "{}\n");
  mkdirSync(join(cwd, "node_modules/.bin"), { recursive: true });
  symlinkSync(resolve("solver"), join(cwd, "node_modules/yichus"));
  symlinkSync(resolve("node_modules/pg"), join(cwd, "node_modules/pg"));
  symlinkSync(resolve("solver/yichus.mjs"), join(cwd, "node_modules/.bin/yichus"));
  return cwd;
}

/** Submits each group of operations at once, and returns all their outcomes. */
async function submitGroups(
  admitter: Admitter,
  groups: readonly (readonly (readonly [string, string, Operation["input"]])[])[],
): Promise<string> {
  const outcomes: string[] = [];
  for (const group of groups) {
    const submitted = group.map(([id, operation, input]) =>
      admitter.submit({ id, operation, input }),
    );
    outcomes.push(...(await collectOutcomes(submitted)));
  }
  return outcomes.join(" ");
}

/** Follows the quick start to its end. tests/packages/more-quick-starts.nightly.test.ts does so with psql and the packed package. */
async function followQuickStart() {
  const cwd = createProject();
  const db = await createDatabase(readCodeBlock("quick-start", "sql"));
  const env = { ...process.env, PATH, DATABASE_URL: db.url };
  const blocks = readCodeBlocks("quick-start", "## Write the rules").map((block) => ({
    ...block,
    text: block.text.replaceAll('"public"', `"${db.role}"`),
  }));
  expect(blocks.at(-1)?.text).toContain("Already applied");
  expect(followGuide(blocks, { directory: cwd, environment: env })).toEqual(blocks);
  return { cwd, db, env };
}

test("the quick start commits a batch, and the service example then runs on the same database", async () => {
  const { cwd, db, env } = await followQuickStart();
  writeFileSync(join(cwd, "service.mts"), readCodeBlock("services", "ts"));
  const service = spawnSync(process.execPath, ["service.mts"], { cwd, env, encoding: "utf8" });
  expect(service).toMatchObject({ status: 0, stdout: "admitted\n", stderr: "" });
  expect(await db.readBalances()).toEqual({ ann: "20", bo: "140", cy: "140" });
});

test("after the quick start, the further examples of the service guide print the output that they show, and end on SIGTERM", async () => {
  const { cwd, db, env } = await followQuickStart();
  await db.sql("create table outbox (event jsonb)");
  await (await db.connect()).query("begin; select from accounts where account = 'ann' for update");
  const blocks = readCodeBlocks("services").filter(
    ({ section }) => section !== "Without a database",
  );
  const listTexts = (language: string) =>
    blocks.filter((block) => block.language === language).map(({ text }) => text);
  const [first = "", ...others] = listTexts("ts");
  const close = "await admitter.close();";
  const scoped = others.map((text) => {
    const use = text.includes("write:")
      ? 'await admitter.submit(transfer("w", "bo", "cy", 5));'
      : "";
    return `{ ${text} ${use} ${text.includes("openAdmitter") ? close : ""} }`;
  });
  const script = [first.replace(close, ""), ...scoped, 'process.kill(process.pid, "SIGTERM");'];
  writeFileSync(join(cwd, "service.mts"), script.join("\n"));
  const service = spawnSync(process.execPath, ["service.mts"], { cwd, env, encoding: "utf8" });
  expect(service).toMatchObject({ status: 0, stdout: `admitted\n${listTexts("text").join("")}` });
  const [leg = ""] = listTexts("json");
  expect(await db.sql("select event -> 'legs' -> 0 from outbox")).toEqual([[JSON.parse(leg)]]);
});

test("the examples of the guide to your own transactions print the output that they show", async () => {
  const cwd = createProject();
  const read = (language: string) =>
    readCodeBlocks("transactions")
      .flatMap((block) => (block.language === language ? block.text : []))
      .join("");
  const db = await createDatabase(read("sql"));
  writeFileSync(join(cwd, "shop.json"), read("json"));
  writeFileSync(join(cwd, "shop.mjs"), read("js"));
  const env = { ...process.env, DATABASE_URL: db.url };
  expect(spawnSync(process.execPath, ["shop.mjs"], { cwd, env, encoding: "utf8" })).toMatchObject({
    status: 0,
    stdout: read("text"),
    stderr: expect.stringMatching(/^yichus: Created the table .*\n$/),
  });
});

test("the monitoring guide exports a lock wait, finds its holder, and prunes only old ids", async () => {
  const file = join(createProject(), "metrics.mjs");
  writeFileSync(file, readCodeBlock("monitoring", "js"));
  const { createMetricsServer } = await import(pathToFileURL(file).href);
  const db = await createDatabase();
  const admitter = await db.open();
  const server: Server = createMetricsServer(admitter).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/metrics`;
  const scrape = async () => (await (await fetch(url)).text()).split("\n");
  const pay = (id: string) => admitter.submit(transfer(id, "ann", "bo", 1));
  await pay("old");
  const holder = await db.connect();
  await holder.query("begin; select from accounts for update");
  const waiting = pay("new");
  await expect.poll(scrape).toContain("yichus_set_aside 1");
  const holders = await db.sql(readCodeBlock("monitoring", "sql", "## Find a lock"));
  expect(holders[0]).toContain("begin; select from accounts for update");
  await holder.query("commit");
  await waiting;
  expect(await scrape()).toContain('yichus_verdicts_total{verdict="admitted"} 2');
  await db.sql(
    "update yichus_applied_accounts_balance set applied_at = now() - interval '1 year' where id = 'old'",
  );
  await db.sql(readCodeBlock("monitoring", "sql", "## Prune"));
  expect(await collectOutcomes([pay("old"), pay("new")])).toEqual(["admitted", "already applied"]);
});

test("the holds recipe prints the verdicts that the docs show, and settles each hold once", async () => {
  const cwd = createProject();
  const read = (language: string) => readCodeBlock("recipes", language, "## Holds");
  const db = await createDatabase(read("sql"));
  writeFileSync(join(cwd, "holds.json"), read("json"));
  writeFileSync(join(cwd, "holds.mjs"), read("js"));
  const env = { ...process.env, DATABASE_URL: db.url };
  expect(spawnSync(process.execPath, ["holds.mjs"], { cwd, env, encoding: "utf8" })).toMatchObject({
    status: 0,
    stdout: read("text"),
    stderr: expect.stringMatching(/^yichus: Created the table .*\n$/),
  });
  expect(
    await db.sql(`select concat_ws(' ', id, h.held, outcome, used, available)
      from holds as h join credits using (account) left join settlements on hold = id order by id`),
  ).toEqual([["h1 80 capture 30 0"], ["h2 50 expire 0 0"], ["h3 70 release 0 0"], ["h4 70 0"]]);
  await expect(db.sql("update settlements set used = held + 1")).rejects.toThrow(
    "used_within_hold",
  );
  await expect(db.sql("update settlements set is_due = false")).rejects.toThrow(
    "expires_only_when_due",
  );
});

test.for(["on_hold", ...nightly("available")])(
  "the holds recipe, adapted as the docs say to money and the balance column %s, keeps every column exact",
  async (balanceColumn) => {
    const db = await createDatabase(`${readCodeBlock("recipes", "sql", "## Holds")}
      alter table credits alter available type numeric(10, 2),
        add on_hold numeric(10, 2) default 0, add total numeric(10, 2) default 100`);
    const rules = JSON.parse(readCodeBlock("recipes", "json", "## Holds"));
    const hasAvailable = balanceColumn === "available";
    const variant = hasAvailable ? "### Holds on your own" : "If it has only `total`";
    const text = JSON.stringify({
      ...(hasAvailable ? rules : JSON.parse(readCodeBlock("recipes", "json", variant))),
      writes: [...rules.writes, readCodeBlock("recipes", "sql", variant)],
    });
    const sources = [{ path: "holds.json", text }];
    const admitter = await db.open({ table: "credits", balanceColumn, scale: 2, sources });
    const steps = [
      ["reserve", "h1", "80.50", { seconds: 600 }, "admitted"],
      ["expire", "h1", "80.50", {}, "operation"],
      ["capture", "h1", "80.50", { used: "80.51" }, "operation"],
      ["capture", "h1", "80.50", { used: "1.005" }, "operation"],
      ["capture", "h1", "80.50", { used: "-1" }, "refused"],
      ["capture", "h1", "80.50", {}, "operation"],
      ["capture", "h1", "80.50", { used: "30.20" }, "admitted"],
      ["capture", "h1", "80.5", { used: "30.2" }, "already applied"],
      ["reserve", "h2", "69.81", { seconds: 0 }, "deferred"],
      ["reserve", "h2", "69.80", { seconds: 0 }, "admitted"],
      ["expire", "h2", "69.80", {}, "admitted"],
      ["reserve", "h3", "5.55", { seconds: 600 }, "admitted"],
      ["capture", "h3", "0", { used: "5.55" }, "operation"],
      ["release", "h3", "5.55", {}, "admitted"],
      ["reserve", "h4", "9.80", { seconds: 600 }, "admitted"],
    ] as const;
    const groups = steps.map(([operation, hold, held, fields]) => {
      const id = `${operation === "reserve" ? "reserve" : "settle"}-${hold}`;
      return [[id, operation, { hold, account: "ann", held, ...fields }]] as const;
    });
    expect(await submitGroups(admitter, groups)).toBe(steps.map((step) => step[4]).join(" "));
    const available = hasAvailable ? "available" : "total - on_hold";
    expect(
      await db.sql(
        `select ${available}, on_hold, (select sum(used) from settlements) from credits`,
      ),
    ).toEqual([["60.00", "9.80", "30.20"]]);

    const input = { hold: "h5", account: "ann", held: "1" };
    await expect(admitter.submit({ id: "r5", operation: "reserve", input })).rejects.toThrow(
      "The input has no value for seconds. Pass one, or read an optional note as nullif(input ->> 'seconds', '').",
    );
    const { reasons } = await admitter.submit({ id: "settle-h1", operation: "release", input });
    expect(reasons[0]).toMatch(/"held":"80\.50".*"used":"30\.20"/);
  },
);

test("the metered recipe admits every concurrent settlement once, and no reservation that overdraws", async () => {
  const cwd = createProject();
  const blocks = readCodeBlocks("recipes", "## Metered").map(({ text }) => text);
  const [schema, reserveRules = "", settleRules = "", service = "", output] = blocks;
  const db = await createDatabase(schema);
  writeFileSync(join(cwd, "reserve.json"), reserveRules);
  writeFileSync(join(cwd, "settle.json"), settleRules);
  writeFileSync(join(cwd, "metered.mjs"), service);
  const env = { ...process.env, DATABASE_URL: db.url };
  expect(
    spawnSync(process.execPath, ["metered.mjs"], { cwd, env, encoding: "utf8" }),
  ).toMatchObject({
    status: 0,
    stdout: output,
    stderr: expect.stringMatching(/^yichus: Created the table .*\n$/),
  });

  await db.sql("insert into credits values ('bo', 1000)");
  const open = (text: string) =>
    db.open({
      table: "credits",
      balanceColumn: "available",
      details: true,
      sources: [{ path: "rules.json", text }],
    });
  const [reserver, settler, otherSettler] = await Promise.all([
    open(reserveRules),
    open(settleRules),
    open(settleRules),
  ]);
  let totalUsed = 0;
  const workUntilDeferred = async (caller: number) => {
    for (let round = 0; ; round += 1) {
      const input = { account: "bo", job: `${caller}-${round}`, reserved: 10 };
      const { verdict, balances } = await reserver.submit({
        id: `reserve-${input.job}`,
        operation: "reserve",
        input,
      });
      if (verdict === "deferred") return;
      expect(Number(balances?.["bo"])).toBeGreaterThanOrEqual(0);
      // No sum of these is between 990 and 1,000, so the account must end overdrawn.
      const used = 30 * (1 + (caller % 2));
      const settlement = {
        id: `settle-${input.job}`,
        operation: "settle",
        input: { ...input, used },
      };
      const outcomes = await collectOutcomes([
        settler.submit(settlement),
        otherSettler.submit(settlement),
      ]);
      expect(outcomes.toSorted()).toEqual(["admitted", "already applied"]);
      totalUsed += used;
    }
  };
  await Promise.all([0, 1, 2, 3, 4, 5].map(workUntilDeferred));
  const input = { account: "bo", job: "unreserved", reserved: 10, used: 0 };
  expect(await submitGroups(settler, [[["stray", "settle", input]]])).toBe("operation");
  expect(totalUsed).toBeGreaterThan(1000);
  expect(await db.sql("select available::int from credits where account = 'bo'")).toEqual([
    [1000 - totalUsed],
  ]);
});

const createCart = (quantities: Record<string, number>) => ({
  items: Object.entries(quantities).map(([sku, quantity]) => ({ sku, quantity })),
});
const [smallCart, largeCart] = [
  createCart({ tea: 2, jam: 1 }),
  createCart({ tea: 1, jam: 1, mug: 4 }),
];
const payment = { payer: "ann", payee: "bo", currency: "USD", fee: "0.50" };

test.for([
  {
    title: "Coupon with a cap per customer",
    seed: "insert into coupons values ('spring', 3, 2)",
    options: { table: "coupons", keyColumn: "code", balanceColumn: "used" },
    groups: [
      ["ann", "ann", "ann", "bo", "cy"].map(
        (customer, index) => [`r${index}`, "redeem", { code: "spring", customer }] as const,
      ),
    ],
    outcomes: "admitted admitted refused admitted deferred",
    query: "select id, customer, used from redemptions join coupons using (code) order by id",
    rows: ["r0 ann 3", "r1 ann 3", "r3 bo 3"],
  },
  ...nightly(
    {
      title: "Inventory with a cart",
      seed: "insert into stock values ('tea', 5, 0, false), ('jam', 1, 0, false), ('mug', 0, 0, true)",
      options: { table: "stock", keyColumn: "sku", balanceColumn: "reserved" },
      groups: [
        [["a1", "reserve", smallCart]],
        [["b1", "reserve", largeCart]],
        [["release-a1", "release", smallCart]],
        [["b1", "reserve", largeCart]],
        [["a2", "reserve", createCart({ tea: 2 })]],
      ],
      outcomes: "admitted deferred admitted admitted admitted",
      query: "select sku, stocked, reserved from stock order by sku",
      rows: ["jam 1 1", "mug 0 4", "tea 5 3"],
    } as const,
    {
      title: "Multi-currency ledger with a fee",
      seed: `insert into balances (account, currency, is_external) select account, currency, account = 'bank'
        from unnest(array['ann', 'bo', 'bank', 'fees']) as account, unnest(array['EUR', 'USD']) as currency`,
      options: { table: "balances", keyColumn: ["account", "currency"], scale: 2 },
      groups: [
        [["j1", "deposit", { account: "ann", currency: "EUR", amount: "100.00" }]],
        [
          [
            "j2",
            "exchange",
            { account: "ann", sells: "EUR", sold: "40.00", buys: "USD", bought: "44.00" },
          ],
        ],
        [["j3", "pay", { ...payment, amount: "44.00" }]],
        [["j4", "pay", { ...payment, amount: "30.00" }]],
      ],
      outcomes: "admitted admitted deferred admitted",
      query: `select account, currency, balance, sum(amount)
        from balances join postings using (account, currency) group by 1, 2 order by 2, 1`,
      rows: [
        ...["ann EUR 60.00 60.00", "bank EUR -60.00 -60.00", "ann USD 13.50 13.50"],
        ...["bank USD -44.00 -44.00", "bo USD 30.00 30.00", "fees USD 0.50 0.50"],
      ],
    } as const,
  ),
] as const)(
  "the recipe $title gives the expected verdicts and rows",
  async ({ title, seed, options, groups, outcomes, query, rows }) => {
    const db = await createDatabase(`${readCodeBlock("recipes", "sql", `## ${title}`)} ${seed}`);
    const sources = [{ path: "rules.json", text: readCodeBlock("recipes", "json", `## ${title}`) }];
    expect(await submitGroups(await db.open({ ...options, sources }), groups)).toBe(outcomes);
    expect((await db.sql(query)).map((row) => row.join(" "))).toEqual(rows);
  },
);

test("a cart with unlimited stock fails if that is the balance, and is admitted with the recipe's counter", async () => {
  const read = (language: string) => readCodeBlock("recipes", language, "### Unlimited stock");
  const db = await createDatabase(
    `${read("sql")} insert into products values ('tea', 3), ('ebook', null)`,
  );
  const cart = createCart({ tea: 2, ebook: 500 });
  const carts = ["a", "b"].map((id) => [[id, "buy", cart]] as const);
  const submit = async (balanceColumn: string, text: string) => {
    const sources = [{ path: "products.json", text }];
    const options = { table: "products", keyColumn: "sku", balanceColumn, sources };
    return submitGroups(await db.open(options), carts);
  };
  const takes = { operations: { buy: { takes: ["items.sku"], amount: "items.quantity" } } };
  expect(await submit("stock", JSON.stringify(takes))).toBe("operation operation");
  expect(await submit("sold", read("json"))).toBe("admitted deferred");
  expect(await db.sql("select sku, sold, stock - sold from products order by sku")).toEqual([
    ["ebook", 500, null],
    ["tea", 2, 1],
  ]);
});

test("the example of Files and CSV prints the verdicts that the docs show, and its result verifies", () => {
  const blocks = readCodeBlocks("tables");
  const shell = { directory: createProject(), environment: { ...process.env, PATH } };
  expect(followGuide(blocks, shell)).toEqual(blocks);
});
