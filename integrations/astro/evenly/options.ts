import type { ValueCheck } from "@receipts/formats/options.ts";
import { checkText } from "../context/props.ts";
import { isRecord } from "../context/view.ts";

// The checks of the ledger views' props.

export const checkGroup = checkText("a group's name or id");

export const checkStep = checkText('the first words of a command, such as "add Beans"');

/** `Figure` checks the options of the format. */
export const checkBalanceFormat: ValueCheck = (value) =>
  value === undefined ||
  (isRecord(value) && value["scale"] === undefined) ||
  'an object such as {{ style: "currency" }}, without scale: the book has the decimals';
