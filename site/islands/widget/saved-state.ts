import { type EncodedState, fragmentLengthMax } from "./encoded-state.ts";

// Keeps the widgets' states in the browser's history. Each history entry stores the state of every widget, so a state
// survives a reload, a link to a heading and Back. The URL's fragment lists those that fit, as in `#w1:n=24;r1:run=…`.

/** A state from a link is untrusted. One that this tab has saved may have any length. */
type StoredState = EncodedState & { readonly isTrusted: boolean };

/** A state that a widget must show. */
export type ArrivedState = StoredState & {
  /** Whether the reader has followed a link to this widget, and did not return to it. */
  readonly isTarget: boolean;
};

/** A widget's place in the history entry. */
export type StateSlot = {
  /** Returns the state that arrived last, if any. */
  readonly read: () => ArrivedState | undefined;
  /** Returns whether the current history entry was opened with this widget's state as its latest. */
  readonly isLatest: () => boolean;
  /** Saves a state after those that were passed before it. Undefined keeps the saved state. */
  readonly save: (state: EncodedState | Promise<EncodedState | undefined> | undefined) => void;
  /** Starts a new history entry, so that Back returns to the state that was last saved. */
  readonly keepForBack: () => void;
  /** Calls the listener whenever a link, Back or Forward brings another state. */
  readonly onArrival: (listener: (state: ArrivedState) => void) => void;
};

type Slot = {
  readonly owns: (text: string) => boolean;
  readonly listeners: ((state: ArrivedState) => void)[];
  state?: StoredState;
  arrived?: ArrivedState;
};

/** Browsers limit how often a page may change its history entry. */
const writeDelayMilliseconds = 400;
const separator = ";";

/** The slots, from the least to the most recently changed. */
const slots = new Set<Slot>();
/** Identifies the current history entry. A link to the current URL keeps its stored states, as if Back had led there. */
let entryId = Math.random();
let entry = readEntry();
let queue = Promise.resolve();
let timer: ReturnType<typeof setTimeout> | undefined;

// A link to a fragment fires this event too.
addEventListener("popstate", followEntry);
// The entry that the reader leaves, or links to in another language, must have the latest changes.
for (const type of ["pointerdown", "focus", "click"]) addEventListener(type, writeBeforeLink, true);

/** Creates the slot of the widget whose states `owns` recognizes, with the state that the page was opened with. */
export function createStateSlot(owns: Slot["owns"]): StateSlot {
  const slot: Slot = { owns, listeners: [] };
  slots.add(slot);
  adopt([slot]);
  return {
    read: () => slot.arrived,
    isLatest: () => entry.slice(-1).some(({ text }) => owns(text)),
    save: (encoding) => {
      // A failure to encode is reported by the widget's next run.
      const settled = Promise.resolve(encoding).catch(() => undefined);
      queue = queue.then(async () => {
        const state = await settled;
        if (state === undefined || state.text === slot.state?.text) return;
        moveToEnd(slot, { ...state, isTrusted: true });
        timer ??= setTimeout(write, writeDelayMilliseconds);
      });
    },
    keepForBack: () => {
      queue = queue.then(() => {
        write();
        entryId = Math.random();
        history.pushState({ ...history.state, entryId }, "");
      });
    },
    onArrival: (listener) => slot.listeners.push(listener),
  };
}

/** Returns the fragment, without the `#`, with as many of the latest states as fit. It is empty if there are none. */
function formatStatesFragment(): string {
  const texts = listStates().flatMap(({ text, fitsInLink }) => (fitsInLink ? [text] : []));
  while (texts.join(separator).length > fragmentLengthMax) texts.shift();
  return texts.join(separator);
}

function listStates(): readonly StoredState[] {
  const states = [...slots].flatMap(({ state }) => state ?? []);
  return [...new Map(states.map((state) => [state.text, state])).values()];
}

function writeBeforeLink({ target }: Event): void {
  if (timer !== undefined && target instanceof Element && target.closest("a") !== null) write();
}

function write(): void {
  clearTimeout(timer);
  timer = undefined;
  const fragment = formatStatesFragment();
  const url = `${location.pathname}${location.search}${fragment && `#${fragment}`}`;
  history.replaceState({ entryId, states: listStates(), fragment }, "", url);
}

/** Returns the states that the current history entry has stored, or else those in its URL. */
function readEntry(): readonly ArrivedState[] {
  const { states, entryId: storedId } = Object(history.state);
  const isLink = !Array.isArray(states) || storedId === entryId;
  entryId = isLink ? Math.random() : storedId;
  const texts = location.hash.slice(1).split(separator);
  const stored: readonly StoredState[] = isLink
    ? texts.map((text) => ({ text, fitsInLink: true, isTrusted: false }))
    : states;
  return stored.map((state, index) => ({
    ...state,
    isTarget: isLink && index === stored.length - 1,
  }));
}

/** Shows the states of the entry that the reader has moved to. A widget of which the entry has no state keeps its own. */
function followEntry(): void {
  const isUnwritten = timer !== undefined;
  clearTimeout(timer);
  entry = readEntry();
  // A link that has also changed a widget must leave that change in the URL.
  const isLink = entry.some(({ isTarget }) => isTarget);
  timer = isUnwritten && isLink ? setTimeout(write, writeDelayMilliseconds) : undefined;
  const changed = adopt([...slots]);
  // The URL stays, because it may name a heading.
  history.replaceState({ entryId, states: listStates(), fragment: formatStatesFragment() }, "");
  for (const { listeners, arrived } of changed)
    if (arrived !== undefined) for (const listener of listeners) listener(arrived);
}

/** Gives these slots their states from the entry. Returns the slots whose widgets must follow. */
function adopt(candidates: readonly Slot[]): readonly Slot[] {
  return entry.flatMap((arrived) =>
    candidates.filter((slot) => {
      if (entry.findLast(({ text }) => slot.owns(text)) !== arrived) return false;
      const { text, fitsInLink, isTrusted, isTarget } = arrived;
      const isChanged = isTarget || slot.state?.text !== text;
      slot.arrived = arrived;
      moveToEnd(slot, { text, fitsInLink, isTrusted });
      return isChanged;
    }),
  );
}

function moveToEnd(slot: Slot, state: StoredState): void {
  slot.state = state;
  slots.delete(slot);
  slots.add(slot);
}
