import { type Announcement, findAnnouncements } from "./announcements.ts";

/** An announcement and its line breaks are shorter than this. */
const overlapBytes = 64;

const windowBytes = 2 ** 16;

/**
 * Finds the last announcement of some kinds in an output that may be too long for a string. `end` is the offset of the
 * line after it.
 */
export function findLastAnnouncement(
  blocks: readonly Buffer[],
  kinds: readonly Announcement["kind"][],
): (Omit<Announcement, "at"> & { readonly end: number }) | undefined {
  let offset = blocks.reduce((sum, { length }) => sum + length, 0);
  let text = "\n";
  for (const block of [Buffer.from("\n"), ...blocks].reverse()) {
    for (let end = block.length; end > 0; end -= windowBytes) {
      const window = block.toString("latin1", Math.max(end - windowBytes, 0), end);
      text = window + text.slice(0, overlapBytes);
      offset -= window.length;
      const lines = text.includes("[[") ? [...text.matchAll(/(?<=\n)\[\[[a-z].*(?=\n)/g)] : [];
      for (const { 0: line, index } of lines.reverse()) {
        const [found] = findAnnouncements([line]);
        if (found && kinds.includes(found.kind))
          return { ...found, end: offset + index + line.length + 1 };
      }
    }
  }
  return undefined;
}
