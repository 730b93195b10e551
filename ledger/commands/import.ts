import { CannotRun } from "@receipts/command-line/world.ts";
import { encodeEvents } from "@receipts/formats/ledger/events.ts";
import { savedText } from "@receipts/formats/tables/saved-text.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { type Imported, type IntoProblem, importInto } from "../exchange/import-into.ts";
import type { Decision } from "../exchange/plan-import.ts";
import type { Export, Hints } from "../exchange/read-splitwise.ts";
import { readSplitwise } from "../exchange/read-splitwise.ts";
import { eventsOfExport } from "../exchange/splitwise.ts";
import { addsUp } from "../exchange/sums.ts";
import {
  changeText,
  differenceLines,
  importedLines,
  intoWords,
} from "../report/import-into-words.ts";
import { importWords, roundingLines, totalLines } from "../report/import-words.ts";
import { withLedgerTo } from "./open-ledger.ts";
import type { LocationFlags } from "./open-place.ts";
import { printOrWrite, requirePlace } from "./output.ts";
import type { World } from "./world.ts";

type TableHints = {
  readonly dates?: "day-first" | "month-first" | undefined;
  readonly payments?: string | undefined;
  readonly encoding?: string | undefined;
};

type ImportOptions = TableHints &
  LocationFlags & {
    readonly file: string;
    readonly group: string;
    readonly as?: readonly string[];
    readonly changed?: Decision | undefined;
    readonly dropMissing?: boolean;
    readonly own?: boolean;
    readonly result?: string | undefined;
  };

/**
 * `evenly import FILE.csv --group NAME`. With a ledger the file goes into its group of that name; without one its
 * events are printed. Status 1 if the result does not reconcile or the user cancels, and 2 if a row is invalid or
 * needs a decision.
 */
export async function importCommand(world: World, options: ImportOptions): Promise<number> {
  const table = await readTable(world, options);
  const { own = false, database, data, file } = options;
  const hasLedger = own || database !== undefined || data !== undefined;
  const place = hasLedger ? requirePlace(world, options) : refuseLedgerFlags(options);
  const read = readSplitwise(table.text, hintsOf(options));
  if (!read.ok) throw new CannotRun(importWords(file, read.problem));
  if (place !== undefined) return importIntoLedger(world, read.value, { ...options, ...place });
  const converted = eventsOfExport(read.value, options.group, table.digest);
  if (!converted.ok) throw new CannotRun(importWords(file, converted.problem));
  const { events, rounding } = converted.value;
  printOrWrite(world, encodeEvents(events), options.result);
  world.error(linesText([...roundingLines(read.value, rounding), ...totalLines(file, read.value)]));
  return read.value.sums.every(addsUp) ? 0 : 1;
}

function refuseLedgerFlags({ as = [], changed, dropMissing = false }: ImportOptions): undefined {
  if (as.length === 0 && changed === undefined && !dropMissing) return undefined;
  throw new CannotRun(
    "--as, --changed and --drop-missing need an existing ledger: also pass --own, --data FOLDER or --database URL",
  );
}

/** The user's decisions so far: about names, and about changed rows by their keys. */
type Answers = { readonly said: Map<string, string>; readonly decisions: Map<string, Decision> };

function importIntoLedger(world: World, read: Export, options: ImportOptions): Promise<number> {
  const { file, group, as = [], changed, dropMissing = false } = options;
  const said = new Map(as.map((each) => parseAlias(each, read.people)));
  const answers: Answers = { said, decisions: new Map() };
  return withLedgerTo("make", world, options, async (database) => {
    // Questions are asked between attempts, so that no transaction waits for the user.
    for (;;) {
      const imported = await importInto(database, read, {
        group,
        said,
        dropMissing,
        decide: ({ key }) => changed ?? answers.decisions.get(key),
        writing: { at: world.stamps.now(), seed: world.stamps.newId() },
        progress: (count, all) => world.progress(`applied ${count} of ${all} events`),
      });
      world.progress("");
      if (imported.ok) return report(world, read, imported.value, options);
      const outcome = await ask(world, questionsFor(file, imported.problem, answers));
      if (outcome === "unasked") throw new CannotRun(intoWords(file, imported.problem));
      if (outcome === "cancelled") {
        world.error("nothing was written\n");
        return 1;
      }
    }
  });
}

function report(world: World, read: Export, imported: Imported, options: ImportOptions): number {
  const { file, dropMissing = false, result } = options;
  const { group, events, rounding, differences, missing, warnings } = imported;
  const text = encodeEvents({ schema: "evenly.events/2", groups: [group], events: [...events] });
  world.write([{ path: result, text }]);
  const isFileAtFault = !read.sums.every(addsUp);
  world.out(
    linesText([
      ...importedLines(imported, dropMissing),
      ...roundingLines(read, rounding),
      ...differenceLines(imported, isFileAtFault),
    ]),
  );
  world.error(linesText([...totalLines(file, read), ...warnings.map((it) => `warning: ${it}`)]));
  const hasLeftovers = differences.length > 0 && missing.length > 0 && !dropMissing;
  return isFileAtFault || hasLeftovers ? 1 : 0;
}

/** `choices` maps each accepted answer, or any prefix of it, to its effect. */
type Question = { readonly text: string; readonly choices: Readonly<Record<string, () => void>> };

/** Returns the questions that resolve a problem, or none if only a change to the command or file can. */
function questionsFor(file: string, problem: IntoProblem, answers: Answers): readonly Question[] {
  if (problem.code === "undecided") {
    return problem.changes.map((change) => ({
      text: `${changeText(file, change, problem.members)}\n[u]pdate the entry, [a]dd the row as well, or [c]ancel? `,
      choices: {
        update: () => answers.decisions.set(change.key, "update"),
        add: () => answers.decisions.set(change.key, "add"),
      },
    }));
  }
  if (problem.code !== "doubts") return [];
  const near = problem.doubts.filter((doubt) => doubt.code === "near");
  if (near.length < problem.doubts.length) return [];
  return near.map(({ name, member }) => ({
    text: `${file}: ${inMessage(name)} may be ${member}, a member of ${problem.group}\n[s]ame person, [a]dd a new member, or [c]ancel? `,
    choices: {
      same: () => answers.said.set(name, member),
      add: () => answers.said.set(name, name),
    },
  }));
}

/** Asks at the terminal. Enter, Ctrl-C and any unknown answer cancel, because no choice is a safe default. */
async function ask(
  { person }: World,
  questions: readonly Question[],
): Promise<"answered" | "cancelled" | "unasked"> {
  for (const { text, choices } of questions) {
    const answer = (await person?.ask(text))?.normalize("NFKC").trim().toLowerCase();
    if (answer === undefined) return "unasked";
    const chosen = Object.entries(choices).find(([word]) => word.startsWith(answer));
    if (answer === "" || chosen === undefined) return "cancelled";
    chosen[1]();
  }
  return questions.length === 0 ? "unasked" : "answered";
}

function linesText(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join("");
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
