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
      return `several groups have this name: name one by its id, ${problem.ids.join(" or ")}`;
  }
}

function doubtWords(doubt: Doubt, group: string): string {
  const name = inMessage(doubt.name);
  switch (doubt.code) {
    case "near":
      return `${name} may be ${doubt.member}, who is in ${group}: say --as "${doubt.name}=${doubt.member}", or --as "${doubt.name}=${doubt.name}" for somebody new`;
    case "several":
      return `several members of ${group} are called ${name}: give one of them another name`;
    case "same":
      return `${name} and another column would both be ${doubt.member}: say --as "${doubt.name}=NAME"`;
    case "not_there":
      return `--as speaks of ${name}, who is not in the file`;
  }
}

/** Summarises an import for the user. */
export function importedText(
  { group, isNewGroup, joining, events, known, gone }: Plan,
  dropped: boolean,
): string {
  const lines = [
    `${group.name}: ${counted(events.length, "new entry", "new entries")}, ${known} known from before`,
    ...(isNewGroup ? [`${group.name} is a new group`] : []),
    ...(isNewGroup ? [] : joining.map((name) => `${name} is new in ${group.name}`)),
  ];
  if (gone.length > 0) {
    const was = dropped ? "taken back" : "still counts; --drop-missing takes it back";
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
