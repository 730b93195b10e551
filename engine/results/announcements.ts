// A notebook's standard output has a line before each of its parts. These lines are a stored format:
//
//   [[cell 1]]                   the output of a cell follows
//   [[file cell-output-1.csv]]   the cell has written a table, a picture or a formula
//   [[value 2]]                  an inline value follows; cells and values share their numbers
//   [[end of 2]]                 all cells and values have run

export type Announcement = {
  /** The index of its line. */
  readonly at: number;
  readonly text: string;
  readonly kind: "cell" | "value" | "end of" | "file";
  /** A number, or the name of a file. */
  readonly subject: string;
};

const announcement = /^\[\[(?:(cell|value|end of) (\d+)|(file) (cell-output-\d+\.\w+))\]\]$/;

export function findAnnouncements(lines: readonly string[]): readonly Announcement[] {
  return lines.flatMap((text, at) => {
    const [kind, subject] = announcement.exec(text)?.slice(1).filter(Boolean) ?? [];
    return subject === undefined ? [] : { at, text, kind: kind as Announcement["kind"], subject };
  });
}

/** Returns whether an output has the name of an announced file. */
export function isCellOutput(name: string): boolean {
  return announcement.test(`[[file ${name}]]`);
}

/** Removes the announcements from the output of a JavaScript notebook, or the statements that print them from its script. */
export function removeAnnouncements(text: string): string {
  return text
    .replaceAll(/^console\.log\("\\n\[\[(?:cell|value|end of) \d+\]\]"\);\n/gm, "")
    .replaceAll(/\n\[\[(?:cell|value|end of) \d+\]\]\n/g, "");
}
