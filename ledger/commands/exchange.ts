import { CannotRun } from "@receipts/command-line/world.ts";
import type { Book } from "@receipts/formats/ledger/book.ts";
import type { Events } from "@receipts/formats/ledger/events.ts";
import { encodeEvents } from "@receipts/formats/ledger/events.ts";
import { savedText } from "@receipts/formats/tables/saved-text.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import type { ExportFormat } from "../exchange/export.ts";
import { exportBook } from "../exchange/export.ts";
import { planImport, takenBack } from "../exchange/import-into.ts";
import type { Hints } from "../exchange/read-splitwise.ts";
import { readSplitwise } from "../exchange/read-splitwise.ts";
import { importSplitwise } from "../exchange/splitwise.ts";
import { tableExport } from "../exchange/table-export.ts";
import { readBook } from "../reads/book.ts";
import { importedText, intoWords } from "../report/import-into-words.ts";
import { importWords } from "../report/import-words.ts";
import { groupIn, type OfGroup } from "./of-group.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { applied, withLedger, withLedgerTo } from "./open-ledger.ts";
import type { LocationFlags } from "./open-place.ts";
import { requireLedger, requirePlace } from "./output.ts";
import type { World } from "./world.ts";

type FileOptions = { readonly result?: string | undefined };

type ExportOptions = LedgerOptions &
  FileOptions &
  OfGroup & { readonly to: ExportFormat | "table"; readonly names?: boolean };

/** `evenly export --to csv|jsonl|hledger|beancount|table` */
export async function exportCommand(world: World, options: ExportOptions): Promise<number> {
  const place = requireLedger(world, options);
  const book = await withLedger(world, place, async (database) =>
    readBook(database, { group: await groupIn(database, options) }),
  );
  put(world, exported(book, options), options);
  return 0;
}

function exported(book: Book, { to, names = false }: ExportOptions): string {
  if (to !== "table") return exportBook(book, to, { byName: names });
  const [group, ...others] = book.groups;
  if (group !== undefined && others.length === 0) return tableExport(group);
  const has = group === undefined ? "no group" : `${others.length + 1} groups`;
  throw new CannotRun(
    `--to table exports one group, but the ledger has ${has}: select one with --group NAME`,
  );
}

type TableHints = {
  readonly dates?: "day-first" | "month-first" | undefined;
  readonly payments?: string | undefined;
  readonly encoding?: string | undefined;
};

type ImportOptions = FileOptions &
  TableHints &
  LocationFlags & {
    readonly file: string;
    readonly group: string;
    readonly as?: readonly string[];
    readonly dropMissing?: boolean;
    readonly own?: boolean;
  };

/**
 * `evenly import FILE.csv --group NAME`: 2 when a row cannot be taken, and then nothing is written. With a ledger
 * the file goes into its group of that name; without one its events are printed.
 */
export async function importCommand(world: World, options: ImportOptions): Promise<number> {
  const table = await readTable(world, options);
  const { own = false, database, data } = options;
  if (own || database !== undefined || data !== undefined) {
    return importInto(world, table.text, { ...options, ...requirePlace(world, options) });
  }
  refuseWithoutLedger(options);
  const hints = { digest: table.digest, ...hintsOf(options) };
  const imported = await importSplitwise(table.text, options.group, hints);
  if (!imported.ok) throw new CannotRun(importWords(options.file, imported.problem));
  put(world, encodeEvents(imported.value), options);
  return 0;
}

function refuseWithoutLedger({ as = [], dropMissing = false }: ImportOptions): void {
  if (as.length === 0 && !dropMissing) return;
  throw new CannotRun(
    "--as and --drop-missing need an existing ledger: also pass --own, --data FOLDER or --database URL",
  );
}

async function importInto(world: World, text: string, options: ImportOptions): Promise<number> {
  const { file, group, as = [], dropMissing = false } = options;
  const read = readSplitwise(text, hintsOf(options));
  if (!read.ok) throw new CannotRun(importWords(file, read.problem));
  const said = new Map(as.map((each) => parseAlias(each, read.value.people)));
  return withLedgerTo("make", world, options, async (database) => {
    const planned = await planImport(database, read.value, { group, said });
    if (!planned.ok) throw new CannotRun(intoWords(file, planned.problem));
    const plan = planned.value;
    const dropped = dropMissing ? await takenBack(plan, world.stamps.now()) : [];
    const events: Events = {
      schema: "evenly.events/2",
      groups: [plan.group],
      events: [...plan.events, ...dropped],
    };
    const applications = await applied(world, database, events);
    const failed = applications.filter(({ tag }) => tag !== "applied").length;
    world.write([{ path: options.result, text: encodeEvents(events) }]);
    world.out(importedText(plan, dropMissing));
    if (failed > 0)
      world.error(`${failed} of them could not be applied: see \`evenly parked list\`\n`);
    return failed > 0 ? 1 : 0;
  });
}

/** Parses `"Ann R.=Ann Rao"`. A name may contain `=`, so the file's names are tried first. */
function parseAlias(said: string, people: readonly string[]): readonly [string, string] {
  const known = people.find((name) => said.startsWith(`${name}=`));
  const at = known?.length ?? said.indexOf("=");
  const name = said.slice(at + 1).trim();
  if (at < 1 || name === "") {
    throw new CannotRun(
      `--as "${said}" is not a name mapping: use --as "NAME IN THE FILE=NAME IN THE GROUP"`,
    );
  }
  return [said.slice(0, at), name];
}

function hintsOf({ dates, payments }: TableHints): Hints {
  if (dates === undefined) return { payments };
  return { payments, dates: dates === "day-first" ? "day" : "month" };
}

/** Reads and decodes a table, and reports the encoding if it had to be guessed. */
async function readTable(
  { files, error }: World,
  { file, encoding }: TableHints & { readonly file: string },
): Promise<{ readonly text: string; readonly digest: string }> {
  const read = files.octets(file);
  if (!read.ok) throw new CannotRun(`cannot read ${file}: ${read.why}`);
  const saved = savedText(read.octets, encoding);
  if (!saved.ok) throw new CannotRun(`cannot read ${file}: ${saved.why}`);
  if (saved.taken !== undefined) {
    error(`${file} is not UTF-8: read as ${saved.taken}. Pass --encoding NAME to override.\n`);
  }
  return { text: saved.text, digest: await sha256Hex(new Uint8Array(read.octets)) };
}

function put(world: World, text: string, { result }: FileOptions): void {
  if (result === undefined) world.out(text);
  else world.write([{ path: result, text }]);
}
