import type { BookGroup, BookJournal } from "@receipts/formats/ledger/book.ts";
import type { Attributes } from "../../markup/markup.ts";
import type { LedgerAnswers } from "../../workers/live-ledger.messages.ts";
import { pageLanguage } from "../widget/define.ts";
import {
  button,
  type Content,
  fill,
  line,
  say,
  statusArea,
  verdictLine,
} from "../widget/elements.ts";
import { failureOf, failureText, messageOf, NoAnswer } from "../widget/failure.ts";
import { journalLink } from "./book-tables.ts";
import { eventsText, newId } from "./events.ts";
import { quoted } from "./layout.ts";
import type { Session } from "./session.ts";
import { terms, words } from "./words.ts";

export type View = LedgerAnswers["view"];

/** The state that all parts of the live ledger share. */
export type LedgerState = {
  readonly session: Session;
  readonly view: () => View;
  readonly group: () => BookGroup;
  /**
   * Runs `work` and shows its outcome in `result`. Does nothing while other work is running. If the database
   * stops, reopens it and reports that.
   */
  readonly act: (result: HTMLElement, work: () => Promise<Content>) => Promise<void>;
  /** Reloads and redraws the ledger. Returns the new journals. */
  readonly refresh: () => Promise<readonly BookJournal[]>;
  /** Adds an id, a time and the group to an event, records it and returns the outcome. */
  readonly record: (event: object) => Promise<Recorded>;
  readonly relay: () => Promise<readonly BookJournal[]>;
  /** Whether the relay delivers each event as soon as it is recorded. */
  readonly autoRelay: { value: boolean };
  /** Called with each new view. */
  readonly onView: (draw: (view: View, fresh: ReadonlySet<string>) => void) => void;
};

export type Recorded = {
  readonly lines: readonly HTMLElement[];
  readonly journals: readonly BookJournal[];
};

export async function ledgerState(session: Session, host: HTMLElement): Promise<LedgerState> {
  const drawings: ((view: View, fresh: ReadonlySet<string>) => void)[] = [];
  const look = async (): Promise<View> => {
    const { book, ...rest } = await session.ask({ tag: "view", language: pageLanguage });
    // A report may mention a currency that no row uses any more.
    return { ...rest, book: { ...book, currencies: rest.currencies } };
  };
  let view = await look();
  let busy = false;

  const group = (): BookGroup => {
    const [found] = view.book.groups;
    if (found === undefined) throw new Error("the ledger has no group");
    return found;
  };
  const refresh = async () => {
    const known = new Set(group().journals.map(({ journal }) => journal));
    view = await look();
    const fresh = group().journals.filter(({ journal }) => !known.has(journal));
    const names = new Set(fresh.map(({ journal }) => journal));
    for (const draw of drawings) draw(view, names);
    return fresh;
  };
  const relay = async () => {
    await session.perform({ tag: "relay", at: new Date().toISOString(), seed: newId() });
    return refresh();
  };
  const autoRelay = { value: true };
  const shared = { session, view: () => view, group, refresh, relay, autoRelay };
  return {
    ...shared,
    record: (event) => record(shared, event),
    onView: (draw) => {
      drawings.push(draw);
      draw(view, new Set());
    },
    act: async (result, work) => {
      if (busy) return;
      busy = true;
      host.setAttribute("aria-busy", "true");
      say(result, words.working);
      try {
        fill(result, await work());
      } catch (problem) {
        const outcome = await reopened(session, problem);
        await refresh().catch(() => undefined);
        // Report last: a press is ignored until this work ends.
        fill(result, outcome);
      } finally {
        busy = false;
        host.removeAttribute("aria-busy");
      }
    },
  };
}

async function reopened(session: Session, problem: unknown): Promise<HTMLElement> {
  if (!(problem instanceof NoAnswer)) {
    return line(words.fault(messageOf(problem)));
  }
  const reasons = { stopped: words.byYou, tookTooLong: words.tooLong, broken: String };
  const reasonOf = (thrown: unknown) => failureText(failureOf(thrown), reasons);
  try {
    await session.restart(session.actions());
    return verdictLine("unknown", words.refused, words.gone(reasonOf(problem)));
  } catch (again) {
    return verdictLine("bad", words.bad, words.lost(reasonOf(again)));
  }
}

type Shared = Pick<LedgerState, "session" | "group" | "refresh" | "relay" | "autoRelay">;

async function record(page: Shared, event: object): Promise<Recorded> {
  const { session, autoRelay } = page;
  const { group, name, members } = page.group();
  const declared = {
    id: group,
    name,
    members: members.map(({ member, name: called }) => ({ id: member, name: called })),
  };
  const full = { id: newId(), at: new Date().toISOString(), group, ...event };
  const recorded = await session.perform({
    tag: "record",
    events: eventsText(declared, [full]),
  });
  if (!recorded.ok) return { lines: refusal(recorded.problem), journals: [] };
  const [outcome] = recorded.value;
  if (outcome?.outcome === "refused") {
    return { lines: refusal(outcome.message ?? ""), journals: [] };
  }
  if (outcome?.outcome === "replayed") return { lines: [line(words.known)], journals: [] };
  if (!autoRelay.value) {
    await page.refresh();
    return { lines: [line(words.waits)], journals: [] };
  }
  const journals = await page.relay();
  return { lines: journals.map(appendedLine), journals };
}

function refusal(message: string): readonly HTMLElement[] {
  return [verdictLine("bad", words.refused, `${words.program} `), quoted(message)];
}

function appendedLine({ sequence, kind, title, postings }: BookJournal): HTMLElement {
  const text = words.appended(
    sequence,
    terms.journals[kind],
    terms.title(title ?? ""),
    postings.length,
  );
  return line([text, " ", journalLink(sequence, words.show)]);
}

/** Creates a status area, and a function that makes buttons whose outcome appears in it. */
export function actionArea({ act }: LedgerState) {
  const result = statusArea();
  const action = (label: string, work: () => Promise<Content>, attributes: Attributes = {}) =>
    button(label, attributes, () => act(result, work));
  return { result, action };
}
