import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { sha256 } from "../../bytes.ts";
import { runReceipts } from "../../command-line.testing.ts";
import { commit, newRepository } from "../../git/repository.testing.ts";
import { inRoot, root } from "../../project.ts";
import { read, shareProject, write } from "../discovery/project.testing.ts";
import { findProgram } from "../programs/program.ts";
import { emptyProvider } from "../programs/provider.ts";
import { rerunAll } from "../rerun-all.ts";

const code = 'import { rate } from "rates";\nconsole.log(rate);\n';
const notebook = (id: string, cell: string) => `---\nreceipt: ${id}\n---\n~~~{js}\n${cell}~~~\n`;
const advice = "receipts accept tax --as historical";

const sources = {
  notebook: ["posts/tax.mdx", notebook("tax", code)],
  block: ["posts/tax.mdx", `~~~js receipt=tax\n${code}~~~\n`],
  script: ["tax.mjs", code],
} as const;

async function receipts(command: string, expected = 0): Promise<string> {
  const { status, output } = await runReceipts(root, command.split(" "));
  expect(status, output).toBe(expected);
  return output;
}

function installLibrary(version: string, text: string): void {
  write("node_modules/rates/package.json", `{"version": "${version}", "type": "module"}`);
  write("node_modules/rates/index.js", text);
  write("package.json", `{"dependencies": {"rates": "${version}"}}`);
}

const createRun = shareProject(async (kind: keyof typeof sources) => {
  const [file, text] = sources[kind];
  const config = 'export const codeBlocks = ["posts"];';
  newRepository({ "receipts.config.mjs": config, ".gitignore": "node_modules/", [file]: text });
  installLibrary("1.0.0", "export const rate = 19;");
  if (kind === "script") await receipts("add tax -- node tax.mjs");
  await receipts("accept");
  commit();
});

test.for([
  ["notebook", "breaks", "export const other = 1;"],
  ["block", "changes", "export const rate = 19.0001;"],
  ["script", "breaks", "export const other = 1;"],
] as const)("a %s that an upgrade %s is retired by the advice", async ([kind, , library]) => {
  await createRun(kind);
  installLibrary("2.0.0", library);
  expect(await receipts("rerun", 1)).toContain(advice);
  await receipts("accept tax --as historical");
  write("posts/later.md", "Text.");
  write("later.txt", "");
  expect(await receipts("rerun")).not.toContain("warning");
  expect(read("accepted/tax/stdout.txt")).toContain("19\n");
  if (kind === "script") return;
  write("posts/tax.mdx", sources[kind][1].replace("(rate)", "(rate + 1)"));
  expect(await receipts("rerun", 1)).toContain("accept tax --record");
});

test("a run whose script or accepted output was edited gets no advice to retire it", async () => {
  await createRun("script");
  write("accepted/tax/stdout.txt", "20\n");
  expect(await receipts("rerun", 1)).not.toContain("--as");
  write("accepted/tax/stdout.txt", "19\n");
  for (const edit of ["(rate + 1)", "(missing)"]) {
    write("tax.mjs", code.replace("(rate)", edit));
    expect(await receipts("rerun", 1)).not.toContain("--as");
  }
});

test("a notebook whose accepted output cannot be shown either gets no advice to retire it", async () => {
  await createRun("notebook");
  // The same number of bytes, of which one is not UTF-8.
  const file = inRoot("accepted/tax/stdout.txt");
  const accepted = readFileSync(file);
  const latin1 = Buffer.from(accepted.toString().replace("19", "é9"), "latin1");
  writeFileSync(file, latin1);
  write(
    "deploy-manifest.json",
    read("deploy-manifest.json").replace(sha256(accepted), sha256(latin1)),
  );
  installLibrary(
    "2.0.0",
    `const { log } = console;
    console.log = (value) => value === 19 ? process.stdout.write(Buffer.of(0xe9, 0x39, 10)) : log(value);
    export const rate = 19;`,
  );
  const output = await receipts("rerun", 1);
  expect(output).toContain("not UTF-8");
  expect(output).not.toContain("--as");
});

test("a run whose program the project provides gets no advice to retire it", async () => {
  await createRun("script");
  installLibrary("2.0.0", "export const rate = 20;");
  const program = findProgram("node");
  const programs = async () => new Map(program && [["node", { program, identity: "1" }]]);
  for (const provider of [emptyProvider, { ...emptyProvider, programs }]) {
    const [comparison] = (await rerunAll({ provider })).comparisons;
    expect(comparison?.verdict).toBe("bad");
    expect(comparison?.isRetirable ?? false).toBe(provider === emptyProvider);
  }
});
