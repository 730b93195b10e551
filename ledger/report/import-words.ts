import { inMessage } from "@receipts/formats/text/message-text.ts";
import type { ImportProblem, RowProblem } from "../exchange/import-problem.ts";
import { amountText } from "./words.ts";

/** Explains why a file was not imported, with one line per invalid row. */
export function importWords(file: string, problem: ImportProblem): string {
  switch (problem.code) {
    case "empty":
      return `${file} is not valid CSV: the file is empty`;
    case "quote":
      return `${file} is not valid CSV: in row ${problem.row} a quote is not closed, or stands in a cell without quotes around it`;
    case "length":
      return `${file}: row ${problem.row} is one too many: take the file apart`;
    case "heading":
      return `${file}:${problem.row}: expected Date,Description,Category,Cost,Currency and then two people or more, found ${inMessage(problem.found.join(","))}`;
    case "name":
      return problem.of === "group"
        ? `${inMessage(problem.name)} is not a valid name for a group: write --group with one line of 1 to 200 characters without spaces at its ends`
        : `${file}:1: ${inMessage(problem.name)} is not a valid name for a person: expected one line of 1 to 200 characters without spaces at its ends`;
    case "name_twice":
      return `${file}:1: two people are called ${inMessage(problem.name)}: give one of them another name`;
    case "day_orders":
      return `${file}: in ${inMessage(problem.day)} the day comes first, and in ${inMessage(problem.month)} the month: write days as 2026-10-03`;
    case "rows":
      return rowsWords(file, problem.rows);
  }
}

/** The most invalid rows that one message lists. */
const namedMax = 100;

function rowsWords(file: string, rows: readonly RowProblem[]): string {
  const rest = rows.length - namedMax;
  return [
    `${file}: ${rows.length} rows cannot be taken, and nothing was written`,
    ...rows.slice(0, namedMax).map((each) => `${file}: row ${each.row}: ${rowWords(each)}`),
    ...(rest > 0 ? [`${file}: and ${rest} more`] : []),
  ].join("\n");
}

function rowWords(problem: RowProblem): string {
  switch (problem.code) {
    case "cells":
      return `${problem.found} cells where the heading has ${problem.expected}`;
    case "date":
      return `${inMessage(problem.text)} is not a date: write 2026-10-03`;
    case "date_unclear":
      return `${inMessage(problem.text)} may be one of two days: say --dates day-first or --dates month-first`;
    case "currency":
      return `${inMessage(problem.text)} is not an ISO 4217 currency`;
    case "former_currency":
      return `${problem.currency} ended in ${problem.ended}, before that day: correct the date or the currency`;
    case "amount":
      return `${inMessage(problem.text)} is not an amount of its currency`;
    case "amount_unclear":
      return `${inMessage(problem.text)} may have thousands or decimals: write it without a sign for thousands`;
    case "title":
      return "the description is empty, longer than 200 characters, or no text";
    case "not_zero":
      return `what people gave and used adds up to ${problem.sum} ${problem.currency} instead of 0`;
    case "cost":
      return `it cost ${amountText(problem.cost, problem.currency)}, and people lent ${amountText(problem.lent, problem.currency)}`;
    case "payers":
      return `${inMessage(problem.text)} does not say who paid the whole: write a name, or "Ann 5.00, Bea 7.00"`;
    case "total_unclear":
      return "it has neither a category nor a cost: write its cost, or take it out if it is a total";
    case "payment_unclear":
      return `it may be a payment or an expense: say what the file calls payments, such as --payments ${inMessage(problem.category)}, or --payments none`;
  }
}
