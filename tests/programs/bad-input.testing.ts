import path from "node:path";

const demo = path.resolve("content/demos/admission");
const sources = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"].map((name) =>
  path.join(demo, name),
);
export const csvHeader = "Date,Description,Category,Cost,Currency,Ann,Bea";
export const validCsv = `${csvHeader}\n2026-10-03,Supper,Food,10.00,EUR,5.00,-5.00\n`;

/** The name of a program and its arguments. */
export type CommandLine = readonly string[];

export const admitCommand = (file: string): CommandLine => {
  return ["yichus", "admit", ...sources, "--batch", file, "--result", "result.json"];
};
export const importCommand = (file: string): CommandLine => {
  return ["evenly", "import", file, "--group", "Flat", "--result", "result.json"];
};
