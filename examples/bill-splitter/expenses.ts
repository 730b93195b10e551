import {
  type AddInput,
  add,
  type EditFormInput,
  type EntriesQuery,
  edit,
  entries,
  type Ledger,
  orThrow,
  pay,
  remove,
  undo,
  type WriteResult,
} from "evenly";
import { type Request, toWriteOptions, withTransaction } from "./app.ts";
import { requireMember } from "./groups.ts";

/** An input with its group's id, and the application's own note. People are given by their user ids. */
type WithNote<Input> = Input & { readonly group: string; readonly note?: string };

/** Returns a page of the feed or, with `only`, the entry whose form the user opens. */
export async function readFeed(request: Request, query: EntriesQuery) {
  await requireMember(request, query.group);
  const page = orThrow(await entries(request.ledger, query));
  const { rows } = await request.pool.query<{ entry: string; note: string }>(
    "select entry, note from app.notes where entry = any($1)",
    [page.map(({ id }) => id)],
  );
  const notes = new Map(rows.map(({ entry, note }) => [entry, note]));
  return page.map((entry) => ({ ...entry, note: notes.get(entry.id) ?? "" }));
}

export function addExpense(request: Request, { note, ...expense }: WithNote<AddInput>) {
  return writeWithNote(request, { group: expense.group, note }, async (ledger) =>
    orThrow(await add(ledger, expense, toWriteOptions(request))),
  );
}

/** Saves an entry's form with the user's changes. Fails with `undone_already` if someone else was faster. */
export function saveForm(request: Request, { note, ...form }: WithNote<EditFormInput>) {
  return writeWithNote(request, { group: form.group, note }, async (ledger) =>
    orThrow(await edit(ledger, form, toWriteOptions(request))),
  );
}

export async function repay(
  request: Request,
  { group, to, amount }: Readonly<Record<"group" | "to" | "amount", string>>,
): Promise<void> {
  await requireMember(request, group);
  const payment = { group, from: request.user, to, amount };
  orThrow(await pay(request.ledger, payment, toWriteOptions(request)));
}

type Selection = Readonly<Record<"group" | "entry", string>>;

/** Removes the entry of a form. Fails with `undone_already` if someone else was faster. */
export async function removeEntry(request: Request, { group, entry }: Selection): Promise<void> {
  await requireMember(request, group);
  orThrow(await remove(request.ledger, { group, entry }, toWriteOptions(request)));
}

/** Reverses the last change to the entry of a form, which restores a removed entry. */
export async function undoChange(request: Request, { group, entry }: Selection): Promise<void> {
  await requireMember(request, group);
  orThrow(await undo(request.ledger, { group, entry }, toWriteOptions(request)));
}

/** Stores an entry and its note together, and returns the entry's id. A late retry keeps a newer note. */
async function writeWithNote(
  request: Request,
  { group, note }: { readonly group: string; readonly note: string | undefined },
  write: (ledger: Ledger) => Promise<WriteResult>,
): Promise<string | undefined> {
  await requireMember(request, group);
  return withTransaction(request, async (client, ledger) => {
    const written = await write(ledger);
    const only = written.entries.map(({ number }) => number);
    const [entry] = orThrow(await entries(ledger, { group, only }));
    if (note !== undefined) {
      await client.query(
        `insert into app.notes as old values ($1, $2, $3, $4)
         on conflict (entry) do update set number = $2, author = $3, note = $4 where old.number < $2`,
        [entry?.id, only.at(-1), request.user, note],
      );
    }
    return entry?.id;
  });
}
