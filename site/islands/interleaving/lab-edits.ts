import { createStateSlot } from "../widget/saved-state.ts";

/** The edited texts of each demo, by its id and then by file name. */
export type LabEdits = {
  /** Returns the same map each time, for the caller to change. */
  readonly get: (demo: string) => Map<string, string>;
  /** Saves the edits of all demos but the selected one, whose edits are in the lab's link. */
  readonly saveOthers: (selected: string) => void;
};

const formatPrefix = "d1:";

/** Restores the edits that this history entry has saved. They survive a reload, but no link carries them. */
export function createLabEdits(): LabEdits {
  const slot = createStateSlot((text) => text.startsWith(formatPrefix));
  const arrived = slot.read();
  const saved: readonly (readonly [string, readonly [string, string][]])[] = arrived?.isTrusted
    ? JSON.parse(decodeURIComponent(arrived.text.slice(formatPrefix.length)))
    : [];
  const edits = new Map(saved.map(([demo, texts]) => [demo, new Map(texts)]));
  return {
    get: (demo) => {
      const texts = edits.get(demo) ?? new Map<string, string>();
      edits.set(demo, texts);
      return texts;
    },
    saveOthers: (selected) => {
      const others = [...edits].filter(([demo, texts]) => demo !== selected && texts.size > 0);
      const json = JSON.stringify(others.map(([demo, texts]) => [demo, [...texts]]));
      slot.save({ text: formatPrefix + encodeURIComponent(json), fitsInLink: false });
    },
  };
}
