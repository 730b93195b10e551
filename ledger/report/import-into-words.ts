import { inMessage } from "@receipts/formats/text/message-text.ts";
import type { IntoProblem, Plan } from "../exchange/import-into.ts";
import type { Doubt } from "../exchange/match-people.ts";
import type { Told } from "../exchange/told-before.ts";
import { importWords } from "./import-words.ts";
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
    case "several_groups":
      return `several groups have this name: pass one of the ids to --group, ${problem.ids.join(" or ")}`;
  }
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

/** Summarises an import for the user. */
export function importedText(
  { group, isNewGroup, joining, events, known, gone }: Plan,
  dropped: boolean,
): string {
  const lines = [
    `${group.name}: ${counted(events.length, "new entry", "new entries")}, ${known} already imported`,
    ...(isNewGroup ? [`${group.name} is a new group`] : []),
    ...(isNewGroup ? [] : joining.map((name) => `${name} is new in ${group.name}`)),
  ];
  if (gone.length > 0) {
    const was = dropped ? "reversed" : "still counted; pass --drop-missing to reverse it";
    lines.push(...gone.map((each) => `no longer in the file: ${toldText(each)} (${was})`));
  }
  return `${lines.join("\n")}\n`;
}

function toldText({ content: { kind, day, title, cost, currency } }: Told): string {
  return `${day} ${title || kind}, ${amountText(cost, currency)}`;
}

function counted(count: number, one: string, many: string): string {
  return `${count} ${count === 1 ? one : many}`;
}
