// The baseline of batch.ts. It admits a transfer if both accounts stay within their limits in any order.
import { readFileSync } from "node:fs";

const [batchFile, limitsJson] = process.argv.slice(2);
const { opening, cappedAccount, cap } = JSON.parse(limitsJson);
const debits = new Map();
const credits = new Map();

function admit({ source, target, amount }) {
  if (source === target) return true;
  const debit = (debits.get(source) ?? 0) + Number(amount);
  const credit = (credits.get(target) ?? 0) + Number(amount);
  if (debit > opening || (target === cappedAccount && opening + credit > cap)) return false;
  debits.set(source, debit);
  credits.set(target, credit);
  return true;
}

const transfers = JSON.parse(readFileSync(batchFile, "utf8"));
const lines = transfers.map(({ id, input }) => `${id} ${admit(input) ? "admitted" : "deferred"}\n`);
process.stdout.write(lines.join(""));
