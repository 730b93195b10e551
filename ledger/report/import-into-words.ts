import { inMessage } from "@receipts/formats/text/message-text.ts";
import type { Content } from "../exchange/content.ts";
import type { Imported, IntoProblem } from "../exchange/import-into.ts";
import type { Doubt, Person } from "../exchange/match-people.ts";
import type { Change } from "../exchange/plan-import.ts";
import type { Stored } from "../exchange/stored-entries.ts";
import { renamedWords } from "./events-words.ts";
import { importWords, statedText } from "./import-words.ts";
import { amountText } from "./words.ts";

/** Explains why a file cannot be imported into a group. */
export function intoWords(file: string, problem: IntoProblem): string {
  switch (problem.code) {
    case "file":
      return importWords(file, problem.problem);
    case "doubts":
      return problem.doubts
        .map((doubt) => `${file}: ${doubtWords(doubt, problem.group)}`)
        .join("\n");
    case "undecided":
      return [
        ...problem.changes.map((change) => changeText(file, change, problem.members)),
        "nothing was written: pass --changed update to correct the entries, or --changed add to count the rows as well",
      ].join("\n");
    case "several_groups":
      return `several groups have this name: pass one of the ids to --group, ${problem.ids.join(" or ")}`;
    case "rejected": {
      const row = problem.row === undefined ? "" : ` row ${problem.row}:`;
      return `${file}:${row} ${problem.message}, so nothing was written`;
    }
    case "renamed":
      return renamedWords(problem);
  }
}

/** Shows an entry above the row that seems to correct it. */
export function changeText(file: string, change: Change, members: readonly Person[]): string {
  const line = (content: Content) => {
    const nets = content.nets.map(
      ({ member, minor, currency }) => `${nameOf(member, members)} ${amountText(minor, currency)}`,
    );
    return `${contentText(content)}${nets.length === 0 ? "" : ` (${nets.sort().join(", ")})`}`;
  };
  return [
    `${file}: row ${change.row} looks like a correction of entry ${change.number}`,
    `  ledger: ${line(change.before)}`,
    `  file:   ${line(change.after)}`,
  ].join("\n");
}

function doubtWords(doubt: Doubt, group: string): string {
  const name = inMessage(doubt.name);
  switch (doubt.code) {
    case "near":
      return `${name} may be ${doubt.member}, a member of ${group}: pass --as "${doubt.name}=${doubt.member}", or --as "${doubt.name}=${doubt.name}" to add a new member`;
    case "several":
      return `several members of ${group} are called ${name}: rename one of them`;
    case "same":
      return `${name} and another column both map to ${doubt.member}: pass --as "${doubt.name}=NAME"`;
    case "not_there":
      return `--as refers to ${name}, who is not in the file`;
  }
}

/** Summarises what an import wrote, and what it left alone. */
export function importedLines(imported: Imported, dropped: boolean): readonly string[] {
  const { group, isNewGroup, joining, added, known, corrected } = imported;
  const counts = [
    added === 1 ? "1 new entry" : `${added} new entries`,
    ...(corrected.length > 0 ? [`${corrected.length} corrected`] : []),
    `${known} already imported`,
  ];
  const fate = dropped ? "reversed" : "still counted; pass --drop-missing to reverse it";
  return [
    `${group.name}: ${counts.join(", ")}`,
    ...(isNewGroup ? [`${group.name} is a new group`] : []),
    ...(isNewGroup ? [] : joining.map((name) => `${name} is new in ${group.name}`)),
    ...corrected.map(
      ({ number, before, after }) =>
        `corrected entry ${number}: ${contentText(before)} is now ${contentText(after)}`,
    ),
    ...imported.overridden.map(({ row, stored: { current, number } }) => {
      const change = current === undefined ? "deleted" : "edited";
      return `skipped row ${row}: it was ${change} in evenly (entry ${number})`;
    }),
    ...imported.missing.map((each) => `no longer in the file: ${storedText(each)} (${fate})`),
    ...imported.unlisted.map(
      (each) =>
        `not in the file: ${storedText(each)} (still counted; \`evenly delete ${each.number}\` reverses it)`,
    ),
  ];
}

/** Lists the balances that differ from the file's totals. `isFileAtFault` if its own rows do not add up to them. */
export function differenceLines(
  { differences, members, group }: Imported,
  isFileAtFault: boolean,
): readonly string[] {
  if (differences.length === 0) return [];
  const cause = isFileAtFault
    ? ""
    : `, because ${group.name} has entries or edits that the file does not`;
  return [
    `the balances differ from the file's Total balance${cause}:`,
    ...differences.map(({ member, minor, currency, ...stated }) => {
      const inFile = statedText(stated.stated, { currency, digits: stated.digits });
      return `  ${nameOf(member, members)}: ${amountText(minor, currency)} in the ledger, ${inFile} in the file`;
    }),
  ];
}

function storedText({ current }: Stored): string {
  return current === undefined ? "" : contentText(current);
}

function contentText({ kind, day, title, cost, currency }: Content): string {
  return `${day} ${title || kind}, ${amountText(cost, currency)}`;
}

function nameOf(member: string, members: readonly Person[]): string {
  return members.find(({ id }) => id === member)?.name ?? member;
}
