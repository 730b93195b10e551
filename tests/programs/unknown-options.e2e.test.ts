import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { AstroConfig } from "astro";
import pg from "pg";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { openProject, publishInto, refresh } from "../../engine/index.ts";
import { root } from "../../engine/project.ts";
import { loadProjectProvider } from "../../engine/runs/programs/provider.ts";
import { checkProps } from "../../integrations/astro/context/props.ts";
import { resolveSettings } from "../../integrations/astro/integration/settings.ts";
import { numberFormatOptions } from "../../integrations/astro/reading/format-options.ts";
import * as evenly from "../../ledger/index.ts";
import { encodeManifest } from "../../lib/formats/engine/manifest.ts";
import { expectNoRace } from "../../race/expect-no-race.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { openAdmitter } from "../../solver/admission/postgres/index.ts";
import * as yichus from "../../solver/index.ts";

// Every options object of the public APIs. Each entry is a valid call, into which the tests spread further keys.

const [installation] = await listInstallations();
if (installation === undefined) throw new Error("These tests need PostgreSQL.");
const server = await startServer(installation);
const location = { server: server.url() };
evenly.orThrow(await evenly.migrate(location));
const ledger = evenly.orThrow(await evenly.open(location));
afterAll(() => ledger.close().then(server.stop));

const at = "2026-10-03T09:12:00.000Z";
const people = { group: "Trip", members: ["Ann", "Bo", "Cy"] };
const dinner = { title: "Dinner", amount: "10 EUR", paid: "Ann", for: "Ann,Bo" };
evenly.orThrow(await evenly.addPeople(ledger, people, { at, seed: "people" }));
evenly.orThrow(await evenly.add(ledger, dinner, { at, seed: "dinner" }));
const preview = { at, seed: "preview", preview: true };

const program = [{ path: "a.bosatsu", text: "package A\nx = 1\n" }];
const operations = { spend: { takes: ["account"], amount: "amount" } };
const rules = { operations, limits: { "no overdraft": { atLeast: 0 } } };
const sources = [{ path: "rules.json", text: JSON.stringify(rules) }];
const spend = { id: "s1", operation: "spend", input: { account: "ann", amount: 1 } };
const state = { path: "state.csv", text: "key,balance\nann,5\n" };
const batch = { sources, batch: [spend], state };
const handlers = `package Counter
from Yichus/IO import IO, bind, cell, pure, read, write
from Yichus/Interleaving import Property, Sometimes
export (set, properties)
exposes (Yichus/IO, Yichus/Interleaving)
n = cell("n", 0)
def set(to: Int) -> IO[Unit]: n.write(to)
properties: List[Property] = [Sometimes("it is 1", n.read().bind(x -> pure(x.eq_Int(1))))]
`;
const scenario = {
  sources: [{ path: "counter.bosatsu", text: handlers }],
  scenario: { operations: [{ id: "a", operation: "set", input: 1 }] },
};
const increment = (pool: pg.Pool) => pool.query("update counter set n = n + 1");
const race = {
  schema: "create table counter as select 0 as n",
  calls: { a: increment, b: increment },
};

const client = new pg.Client(server.url());
await client.connect();
await client.query(`create table shop (account text primary key, balance bigint not null);
  insert into shop values ('ann', 5)`);
await client.end();

const ignore = () => undefined;

async function openShop(keys: object = {}) {
  const table = { table: "shop", keyColumn: "account", balanceColumn: "balance" };
  const database = server.url();
  const admitter = await openAdmitter({ sources, database, ...table, onNotice: ignore, ...keys });
  onTestFinished(admitter.close);
  return admitter;
}

/** Opens a project without runs, which has a configuration file if one is given. */
function openEmptyProject(config?: string): string {
  const directory = mkdtempSync(path.join(tmpdir(), "options-"));
  const previous = root;
  onTestFinished(() => {
    openProject(previous);
    rmSync(directory, { recursive: true });
  });
  const manifest = encodeManifest({ schema: "receipts.manifest/1", runs: [] });
  writeFileSync(path.join(directory, "deploy-manifest.json"), manifest);
  if (config !== undefined) writeFileSync(path.join(directory, "receipts.config.mjs"), config);
  openProject(directory);
  return directory;
}

function loadConfig(config: string) {
  openEmptyProject(config);
  return loadProjectProvider();
}

const json = JSON.stringify;
const astroConfig = { base: "/", build: { format: "directory" } } as AstroConfig;
const astro = (options: object) =>
  resolveSettings(options, astroConfig, { root: "/", warn: ignore });
const figure = (props: { readonly at?: string; readonly format?: Intl.NumberFormatOptions }) =>
  checkProps({ url: new URL("https://example.com/page"), props }, "Figure", {
    at: true,
    format: numberFormatOptions,
  });

type Call = (keys: object) => unknown;

/** The entry point, a misspelled key, the right key, the code or class of the error, and the call. */
// biome-ignore format: one entry point per line
const entryPoints: readonly (readonly [string, string, string, string, Call])[] = [
  ["check", "lint", "lints", "UnknownOption", (keys) => yichus.check(program, keys)],
  ["evaluate", "steps_max", "stepsMax", "UnknownOption", (keys) => yichus.evaluate(program, "A", keys)],
  ["admit", "next_state", "nextState", "UnknownOption", (keys) => yichus.admit({ ...batch, ...keys })],
  ["the layout of admit", "scael", "layout.scale", "UnknownOption", (layout) => yichus.admit({ ...batch, layout })],
  ["interleave", "bounds", "bound", "UnknownOption", (keys) => yichus.interleave({ ...scenario, ...keys })],
  ["expectNoRace", "rules", "rule", "RaceProblem", (keys) => expectNoRace({ ...race, ...keys })],
  ["openAdmitter", "writes", "write", "setup", openShop],
  ["submit", "inputs", "input", "operation", async (keys) => (await openShop()).submit({ ...spend, ...keys })],
  ["open", "Folder", "folder", "shape", async (keys) => { const opened = await evenly.open({ ...location, ...keys }); return opened.ok ? opened.value.close() : opened; }],
  ["migrate", "folders", "folder", "shape", (keys) => evenly.migrate({ ...location, ...keys })],
  ["record", "event", "events", "shape", (keys) => evenly.record(ledger, keys)],
  ["deliver", "seeds", "seed", "shape", (keys) => evenly.deliver(ledger, { at, seed: "s", ...keys })],
  ["balances", "as_of", "asOf", "shape", (keys) => evenly.balances(ledger, keys)],
  ["consume", "Size", "size", "shape", (keys) => evenly.consume(ledger, { consumer: "mail", ...keys }, async () => undefined)],
  ["log", "groups", "group", "shape", (keys) => evenly.log(ledger, keys)],
  ["why", "gruop", "group", "shape", (keys) => evenly.why(ledger, { member: "Ann", ...keys })],
  ["addPeople", "member", "members", "shape", (keys) => evenly.addPeople(ledger, { group: "Flat", members: ["Di", "Ed"], ...keys }, preview)],
  ["rename", "memeber", "member", "shape", (keys) => evenly.rename(ledger, { to: "Tour", ...keys }, preview)],
  ["leave", "dtae", "date", "shape", (keys) => evenly.leave(ledger, { member: "Cy", ...keys }, preview)],
  ["add", "Date", "date", "shape", (keys) => evenly.add(ledger, { ...dinner, ...keys }, preview)],
  ["pay", "dates", "date", "shape", (keys) => evenly.pay(ledger, { from: "Bo", to: "Ann", amount: "1 EUR", ...keys }, preview)],
  ["forgive", "froce", "force", "shape", (keys) => evenly.forgive(ledger, { creditor: "Ann", debtor: "Bo", amount: "1 EUR", ...keys }, preview)],
  ["settle", "rate", "rates", "shape", (keys) => evenly.settle(ledger, keys, preview)],
  ["the rates of settle", "rate", "rates", "shape", (keys) => evenly.settle(ledger, { rates: { into: "EUR", rates: [], ...keys } }, preview)],
  ["edit", "titel", "title", "shape", (keys) => evenly.edit(ledger, { entry: "Dinner", amount: "12 EUR", ...keys }, preview)],
  ["remove", "goup", "group", "shape", (keys) => evenly.remove(ledger, { entry: "Dinner", ...keys }, preview)],
  ["undo", "entries", "entry", "shape", (keys) => evenly.undo(ledger, keys, preview)],
  ["the options of a write", "geuss", "guess", "shape", (keys) => evenly.add(ledger, dinner, { ...preview, ...keys })],
  ["refresh", "All", "all", "TypeError", (keys) => openEmptyProject() && refresh(keys)],
  ["publishInto", "started_on", "startedOn", "TypeError", async (keys) => publishInto(path.join(openEmptyProject(), "dist"), await refresh({}), { startedOn: new Date(), ...keys })],
  ["the exports of receipts.config.mjs", "provider", "provided", "UnusableFileError", (keys) => loadConfig(`export const { ${Object.keys(keys)} } = ${json(keys)};`)],
  ["provided", "requirement", "provided.requirements", "UnusableFileError", (keys) => loadConfig(`export const provided = ${json(keys)};`)],
  ["provided.requirements", "withoutBubbleWrap", "withoutBubblewrap", "UnusableFileError", async (keys) => (await loadConfig(`export const provided = { requirements: () => (${json(keys)}) };`)).requirements()],
  ["provided.programs", "modules", "program.module", "UnusableFileError", async (keys) => (await loadConfig(`export const provided = { programs: () => new Map([["a", { program: ${json(keys)} }]]) };`)).programs(new Set())],
  ["the Astro integration", "language", "languages", "Error", astro],
  ["the messages of the Astro integration", "good_means", "messages.en.goodMeans", "Error", (en) => astro({ messages: { en } })],
  ["the format of a figure", "maximumFractionDigit", "format.maximumFractionDigits", "Error", (format) => figure({ format })],
];

/** Returns the code or class of a call's error and its message, whether it is thrown or returned. */
async function findError(call: Call, keys: object): Promise<string | undefined> {
  try {
    const result = Object(await call(keys));
    if (result.ok !== false) return undefined;
    const { code, message } = result.problem ?? result.problems[0];
    return `${code}: ${message}`;
  } catch (thrown) {
    const error = Object(thrown);
    return `${error.code ?? error.constructor.name}: ${error.message}`;
  }
}

test.for(entryPoints)("%s rejects the key %s, and names %s", async ([, key, name, code, call]) => {
  // The last key leaves out an option that the call would otherwise set.
  const keys = { [key]: "value", [name.replace(/.*\./, "")]: undefined };
  expect(await findError(call, keys)).toMatch(
    new RegExp(`^${code}: .*unknown option ".*${key}"\\. Rename it to "${name}", or remove it`),
  );
});

test.for(entryPoints)("%s rejects any other unknown key", async ([, , , code, call]) => {
  expect(await findError(call, { colour: "value" })).toMatch(
    new RegExp(`^${code}: .*unknown option ".*colour"`),
  );
});

test("an Astro component rejects an unknown attribute, and lists its own", () => {
  expect(() => figure({ filter: "2021" } as never)).toThrow(
    '<Figure>: unknown attribute "filter". Available attributes: at, format',
  );
});

test("a key without a value is not an option", async () => {
  const options = { lints: "warn", stepMax: undefined } as const;
  expect(await yichus.evaluate(program, "A", options)).toMatchObject({ ok: true });
});

test("a configuration file may be in CommonJS", async () => {
  writeFileSync(path.join(openEmptyProject(), "receipts.config.js"), "exports.provided = {};");
  await expect(loadProjectProvider()).resolves.toHaveProperty("programs");
});
