import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

type Size = { readonly transferCount: number; readonly accountCount: number };

export const batchFile = "batch.json";

/** Every account starts with `opening`, and none may be overdrawn. One also has an upper limit. */
export const limits = { opening: 1000, cappedAccount: "a3", cap: 1500 } as const;

const demoDirectory = new URL("../../content/demos/admission/", import.meta.url);
const sourceFiles = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"];

/** Writes the admission demo with more accounts, and a batch for it. Returns the names of the Bosatsu files. */
export function writeWorkload(directory: string, size: Size): readonly string[] {
  const opening = `opening: Dict[String, Int] = range(${size.accountCount}).foldl_List(
  empty_Dict(string_Order), (all, n) -> all.add_key("a\${int_to_String(n)}", ${limits.opening})
)`;
  for (const name of sourceFiles) {
    const text = readFileSync(new URL(name, demoDirectory), "utf8")
      .replace(/^opening: .*$/m, () => opening)
      .replace('credit_account = "D"', `credit_account = "${limits.cappedAccount}"`)
      .replace("-> Int: 200", `-> Int: ${limits.cap}`);
    writeFileSync(join(directory, name), text);
  }
  writeFileSync(join(directory, batchFile), generateBatch(size));
  return sourceFiles;
}

/**
 * Returns a JSON batch of pseudo-random transfers that is the same on every run. It uses the linear congruential
 * generator from Numerical Recipes.
 */
function generateBatch({ transferCount, accountCount }: Size): string {
  let state = 2026;
  const randomBelow = (count: number): number => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * count);
  };
  const transfers = Array.from({ length: transferCount }, (_, index) => ({
    id: `t${index}`,
    operation: "transfer",
    input: {
      source: `a${randomBelow(accountCount)}`,
      target: `a${randomBelow(accountCount)}`,
      amount: String(1 + randomBelow(20)),
    },
  }));
  return JSON.stringify(transfers);
}
