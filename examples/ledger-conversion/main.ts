import { command } from "@receipts/command-line/command-table.ts";
import { CannotRunError, type CommandContext } from "@receipts/command-line/context.ts";
import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import { parsePlainJson } from "@receipts/formats/json/plain-json.ts";
import { parseWith } from "@receipts/formats/json/schema-problems.ts";
import { currencySchema, type Money, moneySchema } from "@receipts/formats/ledger/ledger-values.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import * as z from "zod";
import { formatAmount } from "../../ledger/money/amount.ts";
import { convertAmount } from "../../ledger/money/convert.ts";
import { getCurrencyExponent } from "../../ledger/money/currency.ts";
import ledger from "../../ledger/package.json" with { type: "json" };

const exchangeSchema = z.strictObject({
  amount: moneySchema,
  into: currencySchema,
  rate: z.string(),
});

const convert = command({
  name: "convert-money",
  description:
    "Converts an amount with the ledger's own function, and shows the results of ignoring the currencies' exponents and of using floating-point numbers.",
  notes: "Exit codes: 0 converted; 2 could not run.",
  operands: {
    exchange: {
      valueName: "file",
      description: "a JSON file with the amount, the currency to convert into, and the rate",
      reads: true,
    },
  },
  flags: {
    result: {
      valueName: "file",
      description: "write the result to this file, as JSON",
      writes: true,
    },
  },
  run: ({ exchange, result }, { files, out, write }) => {
    const conversion = convertFile(exchange, files);
    const { amount, rate, converted, ignoringExponents, usingFloats } = conversion;
    write([{ path: result, text: `${JSON.stringify(conversion, null, 2)}\n` }]);
    out(
      `${amount.major} ${amount.currency} at ${rate} is ${converted.major} ${converted.currency}.\n`,
    );
    out(`Ignoring the exponents gives ${ignoringExponents.major} ${converted.currency}.\n`);
    out(`In floating point, ${usingFloats.expression} gives ${usingFloats.minor} minor units.\n`);
    return 0;
  },
});

await runInShell({ ...convert, version: ledger.version }, {});

/** Reads an exchange and converts its amount. Throws `CannotRunError`. */
function convertFile(path: string, files: CommandContext["files"]) {
  const { amount, into, rate } = readExchange(path, files);
  const convertOrThrow = (money: Money) => {
    const converted = convertAmount(money, into, rate);
    if (converted.ok) return describeMoney(converted.value);
    const problem = converted.error.code.replaceAll("_", " ");
    throw new CannotRunError(`${path}: ${problem}. Check the amount, the currencies and the rate.`);
  };
  const converted = convertOrThrow(amount);
  // Between equal currencies the exponents cancel, which leaves the stored amount times the rate.
  const ignoringExponents = convertOrThrow({ ...amount, currency: into });
  const usingFloats = convertUsingFloats(amount, into, rate);
  return { amount: describeMoney(amount), rate, converted, ignoringExponents, usingFloats };
}

/**
 * Applies the ledger's formula to JavaScript numbers, which the ledger itself never does. The result depends on the
 * order of the factors, so the expression is returned with it.
 */
function convertUsingFloats({ currency, minor }: Money, into: string, rate: string) {
  const getScale = (code: string) => 10 ** Number(getCurrencyExponent(code));
  const factors = [Number(minor), getScale(into), Number(rate)];
  const divisor = getScale(currency);
  return {
    expression: `${factors.join(" * ")}${divisor === 1 ? "" : ` / ${divisor}`}`,
    minor: String(factors.reduce((product, factor) => product * factor) / divisor),
  };
}

function readExchange(path: string, files: CommandContext["files"]) {
  const text = files.read(path);
  if (!text.ok) throw new CannotRunError(`${path}: cannot be read: ${text.error}.`);
  try {
    return parseWith(exchangeSchema, parsePlainJson(text.value));
  } catch (error) {
    throw new CannotRunError(`${path}: ${getErrorMessage(error)}`);
  }
}

function describeMoney({ currency, minor }: Money) {
  return { currency, minor: String(minor), major: formatAmount(minor, currency) };
}
