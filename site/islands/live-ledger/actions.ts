/** A change to the ledger that can be replayed on a new ledger with the same outcome. */
export type LedgerAction =
  /** `events` is the text of an events file, which includes the ids and timestamps. */
  | { readonly tag: "record"; readonly events: string }
  /** `at` fixes the clock, and `seed` determines the journal ids. An automatic delivery is part of the step before it. */
  | {
      readonly tag: "relay";
      readonly at: string;
      readonly seed: string;
      readonly isAutomatic?: boolean;
    }
  // Runs SQL statements with the database role `as`.
  | { readonly tag: "statements"; readonly as: "owner"; readonly sql: string }
  | { readonly tag: "rebuild" };

/** Actions beyond this limit still run, but do not survive a reload, and the page says so. */
export const MAX_SAVED_ACTIONS = 500;

const STORAGE_KEY = "ledger-live/1";

/**
 * Returns the actions saved in this tab. The page saves actions instead of database files, because any engine version
 * can replay them in a second, and closing the tab cannot corrupt them. Session storage gives each tab its own list.
 */
export function loadActions(): readonly LedgerAction[] {
  try {
    return decodeActions(sessionStorage.getItem(STORAGE_KEY) ?? "[]");
  } catch {
    // The browser blocks storage.
    return [];
  }
}

/** Saves the actions, up to the limit. Returns whether the browser stored them. */
export function saveActions(actions: readonly LedgerAction[]): boolean {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(actions.slice(0, MAX_SAVED_ACTIONS)));
    return true;
  } catch {
    // Without storage the ledger still works until the reader leaves the page.
    return false;
  }
}

/** Returns the actions without the reader's last step. */
export function dropLastStep(actions: readonly LedgerAction[]): readonly LedgerAction[] {
  const last = actions.at(-1);
  return actions.slice(0, last?.tag === "relay" && last.isAutomatic ? -2 : -1);
}

/** Parses saved actions. Returns an empty list if any of them is malformed. */
export function decodeActions(text: string): readonly LedgerAction[] {
  let document: unknown;
  try {
    document = JSON.parse(text);
  } catch {
    return [];
  }
  if (!Array.isArray(document) || document.length > MAX_SAVED_ACTIONS) return [];
  const actions = document.flatMap((item: unknown) => parseAction(item) ?? []);
  return actions.length === document.length ? actions : [];
}

function parseAction(value: unknown): LedgerAction | undefined {
  const field = (name: string) => {
    const fieldValue: unknown =
      typeof value === "object" && value !== null ? Reflect.get(value, name) : undefined;
    return typeof fieldValue === "string" ? fieldValue : undefined;
  };
  const [events, at, seed, sql] = ["events", "at", "seed", "sql"].map(field);
  switch (field("tag")) {
    case "record":
      return events === undefined ? undefined : { tag: "record", events };
    case "relay":
      return at === undefined || seed === undefined
        ? undefined
        : { tag: "relay", at, seed, isAutomatic: Object(value).isAutomatic === true };
    case "statements":
      return sql === undefined ? undefined : { tag: "statements", as: "owner", sql };
    case "rebuild":
      return { tag: "rebuild" };
    default:
      return undefined;
  }
}
