import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { createNodeServices } from "../../ledger/commands/node-services.ts";
import { evenlyInShell } from "../../ledger/shell-commands.ts";
import { runInProcess } from "../support/run-in-process.ts";

const directory = mkdtempSync(path.join(os.tmpdir(), "receipts-forgery-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));
cpSync("content/demos/ledger/forgery", directory, { recursive: true });

// A tampering script returns no rows, so this one reports them as an error.
// It omits transaction IDs and wall-clock times, which differ between any two databases.
writeFileSync(
  path.join(directory, "dump.sql"),
  `do $$
  declare name text; content jsonb; dump jsonb := '{}';
  begin
    for name in select tablename from pg_tables where schemaname = current_schema() loop
      execute format(
        'select jsonb_agg(r order by r) from (select to_jsonb(t) - ''inserted_xid'' - ''after_xid'' - ''insert_number'' - ''applied_at'' - ''written_at'' as r from %I as t) as rows', name
      ) into content;
      dump := dump || jsonb_build_object(name, content);
    end loop;
    raise exception '%', dump;
  end $$`,
);

test("after the forgery game's last forgery, every table is as if the forged bill had been entered honestly", async () => {
  writeForgedEvents("forged.json");
  const forged = await dumpTables("--events", "events.json", "--tamper", "resealed.sql");
  expect(Object.keys(forged)).toEqual(expect.arrayContaining(["outbox", "expense_versions"]));
  expect(forged).toEqual(await dumpTables("--events", "forged.json"));
});

function writeForgedEvents(name: string): void {
  const text = readFileSync(path.join(directory, "events.json"), "utf8");
  const file = JSON.parse(text.replaceAll('"48000"', '"33600"'));
  const bill = file.events.find(({ title }: { title?: string }) => title?.startsWith("Ryokan"));
  const amounts = ["1600", "16000", "16000"].map((minor, index) => ({
    member: bill.split.among[index],
    minor,
  }));
  bill.split = { mode: "exact", amounts };
  writeFileSync(path.join(directory, name), JSON.stringify(file));
}

async function dumpTables(...flags: readonly string[]): Promise<object> {
  const args = ["verify-ledger", ...flags, "--tamper", "dump.sql"];
  const { stderr } = await runInProcess(evenlyInShell, createNodeServices(), args, directory);
  return JSON.parse(/\{.*\}/s.exec(stderr)?.[0] ?? expect.fail(stderr));
}
