import { readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { createPgliteDatabase } from "./store/pglite.ts";
import { startMigrated } from "./store/start-migrated.ts";
import { wrapDatabase } from "./worker.ts";

/** Statements that remove dead rows and old write-ahead log from the cluster. */
const shrinkStatements = [
  "set wal_recycle = off",
  "vacuum full",
  "vacuum freeze analyze",
  "checkpoint",
  "select pg_switch_wal()",
  "checkpoint",
  "select pg_switch_wal()",
  "checkpoint",
];

/**
 * Reads a PostgreSQL cluster as a tar archive from standard input, adds evenly's tables and the events of the named
 * file, and prints the resulting archive. A web page that loads this archive does not have to run the migrations or
 * apply the events.
 */
const [file = ""] = process.argv.slice(2);
const events = await readFile(file, "utf8");
const readEngineFile = (name: string) =>
  readFile(new URL(name, import.meta.resolve("@electric-sql/pglite")));
const engine = await startMigrated({
  from: {
    engine: await WebAssembly.compile(await readEngineFile("pglite.wasm")),
    bundle: new Blob([await readEngineFile("pglite.data")]),
    image: new Blob([new Uint8Array(await buffer(process.stdin))]),
  },
  progress: () => undefined,
});
const ledger = wrapDatabase(createPgliteDatabase(engine));
const applied = await ledger.apply(events);
if (applied.status !== 0) throw new Error(`${file}: ${applied.text}`);
// Advance the relay's checkpoint, so that on the web page it reads only the events that the visitor adds.
await ledger.relay({ at: "2026-10-20T12:00:00.000Z", seed: "start" });
for (const statement of shrinkStatements) await engine.exec(statement);
const tar = await engine.dumpDataDir("none");
process.stdout.write(new Uint8Array(await tar.arrayBuffer()), () => process.exit(0));
