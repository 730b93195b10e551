import { runInMemory } from "@receipts/command-line/run-in-memory.ts";
import { describe, expect, test } from "vitest";
import { generateProgram } from "../admission/rules/generate-program.ts";
import { shellProgram } from "../shell-commands.ts";

type Files = Readonly<Record<string, string>>;

const transfer = { takes: ["source"], adds: ["target"], amount: "amount" };
const createRules = (limits: object = {}, overrides: object = { newKeys: 0 }): string =>
  JSON.stringify({
    operations: { transfer },
    limits: { floor: { atLeast: 0 }, ...limits },
    ...overrides,
  });
const toBatchCsv = (...rows: string[]): string => `id,source,target,amount\n${rows.join("\n")}\n`;

const defaultFiles: Files = {
  "rules.json": createRules(),
  batch: toBatchCsv("rent,ann,bo,50"),
  state: "account,balance\nann,200\nbo,60\n",
};

async function yichus(commandLine: string, files: Files) {
  const inputFiles = Object.entries({ ...defaultFiles, ...files }).map(([name, text]) => ({
    name,
    text,
  }));
  const args = commandLine.trim().split(" ");
  const { files: outputFiles, ...run } = await runInMemory(
    shellProgram,
    { args, files: inputFiles },
    {},
  );
  const written: Files = Object.fromEntries(outputFiles.map(({ name, text }) => [name, text]));
  return { ...run, written };
}

const admit = (files: Files, flags = "") =>
  yichus(`admit rules.json --batch batch --state state --next-state next ${flags}`, files);

async function expectFailure(running: ReturnType<typeof yichus>, message: string): Promise<void> {
  const { exitCode, stdout, stderr, written } = await running;
  expect(stderr).toContain(message);
  expect({ exitCode, stdout, written }).toEqual({ exitCode: 2, stdout: "", written: {} });
}

const filesWithAmbiguousDots = {
  batch: "id;source;target;amount\nt1;ann;bo;2.000\n",
  state: "account;balance\nann;12.000\nbo;250\n",
};

test.each<[string, Files, string, string]>([
  [
    "a currency sign in place of the decimal mark",
    { batch: toBatchCsv("a,ann,bo,35€99"), state: "account,balance\nann,€5000.00\nbo,0\n" },
    "--scale 2",
    "account,balance\nann,4964.01\nbo,35.99\n",
  ],
  [
    "a dash for no cents, and one after decimals",
    { batch: toBatchCsv("a,ann,bo,9.-"), state: "account,balance\nann,20.000\nbo,0\ncy,1.250-\n" },
    "--scale 3 --decimal-mark .",
    "account,balance\nann,11.000\nbo,9.000\ncy,-1.250\n",
  ],
  [
    "a comma as the declared decimal mark",
    filesWithAmbiguousDots,
    "--decimal-mark ,",
    "account;balance\nann;10000\nbo;2250\n",
  ],
  [
    "a point as the declared decimal mark",
    filesWithAmbiguousDots,
    "--decimal-mark .",
    "account;balance\nann;10\nbo;252\n",
  ],
  [
    "thousands whose decimal reading does not fit the scale",
    { batch: "id;source;target;amount\nt1;ann;bo;2.500\n", state: "k;balance\nann;12.500\nbo;0\n" },
    "--scale 0",
    "k;balance\nann;10000\nbo;2500\n",
  ],
  [
    "a decimal mark inferred from another row",
    { state: "account,balance\nann,12.000\nbo,1.000.000\n" },
    "",
    "account,balance\nann,11950\nbo,1000050\n",
  ],
  [
    "decimal amounts",
    { batch: toBatchCsv("rent,ann,bo,12.5"), state: 'account,balance\nann,"$1,200.50"\nbo,60\n' },
    "--scale 2",
    "account,balance\nann,1188.00\nbo,72.50\n",
  ],
  [
    "three decimal places",
    { batch: toBatchCsv("rent,ann,bo,1.250"), state: "account,balance\nann,12.000\n" },
    "--scale 3",
    "account,balance\nann,10.750\nbo,1.250\n",
  ],
  [
    "decimal commas",
    { state: "account;balance\nann;1.200,5\n" },
    "--scale 2",
    "account;balance\nann;1150,50\nbo;50,00\n",
  ],
  [
    "decimal amounts in JSON",
    {
      batch: '[{"id":"a","operation":"transfer","input":{"source":"a","target":"b","amount":0.1}}]',
      state: '{"a": 5, "b": "0.20"}',
    },
    "--scale 2",
    '{\n  "a": "4.90",\n  "b": "0.30"\n}\n',
  ],
  [
    "JSON records with other fields",
    { state: '[{"k": "ann", "balance": 50.25}, {"k": "cy", "balance": 1, "tags": [7]}]' },
    "--scale 2 --key-column k",
    '[\n  {"k": "ann", "balance": "0.25", "tags": null},\n  {"k": "bo", "balance": "50.00", "tags": null},\n  {"k": "cy", "balance": "1.00", "tags": [ 7 ]}\n]\n',
  ],
  [
    "keys that differ only by a trailing space",
    { batch: toBatchCsv("a,ann,cy ,1"), state: "account,balance\nann,200\ncy,7\ncy ,40\n" },
    "",
    'account,balance\nann,199\ncy,7\n"cy ",41\n',
  ],
  [
    "a space after every separator",
    { state: 'balance, account\n200, ann\n1, "cy "\n' },
    "",
    'balance,account\n150,ann\n50,bo\n1,"cy "\n',
  ],
  [
    "explicitly chosen key and balance columns",
    { state: 'no,owner,account,2025,free\n007,"Lee, ""A""",ann,1.5,200\n' },
    "--key-column Account --balance-column free",
    'no,owner,account,2025,free\n007,"Lee, ""A""",ann,1.5,150\n,,bo,,50\n',
  ],
  [
    "ignored columns",
    {
      batch: "id,source,target,amount,created_at\nrent,ann,bo,50,2026-10-01\n",
      state: "account,owner,balance\nann,Ann,200\n",
    },
    "--ignore-column created_at --ignore-column owner",
    "account,owner,balance\nann,Ann,150\nbo,,50\n",
  ],
  [
    "a batch exported with an unnamed index column and extra columns",
    { batch: ",Date,Source,Target,(Amount),Fee %\n0,2026-10-01,ann,bo,50,1.5\n" },
    "--ignore-column *",
    "account,balance\nann,150\nbo,110\n",
  ],
  [
    "an operation id and a key that are both named total",
    { batch: toBatchCsv("a,ann,total,5", "total,ann,bo,6") },
    "",
    "account,balance\nann,189\nbo,66\ntotal,5\n",
  ],
  [
    "a last operation whose id is total and whose amount is the sum of the others",
    { batch: toBatchCsv("a,ann,bo,50", "total,ann,cy,50") },
    "",
    "account,balance\nann,100\nbo,110\ncy,50\n",
  ],
])("admit writes the right next state for %s", async (_, files, flags, next) => {
  expect(await admit(files, flags)).toMatchObject({ exitCode: 0, stderr: "", written: { next } });
});

test.each<[Files, string, string]>([
  [
    filesWithAmbiguousDots,
    "",
    'state: row 2: column "balance": "12.000" is ambiguous (12 or 12000); pass --decimal-mark',
  ],
  [{ batch: toBatchCsv('a,ann,bo,"¥30,000-"') }, "", "write -30,000 or 30,000"],
  [{ state: "account;balance\nann;1,250-\n" }, "", "write -1,250 or 1,250"],
  [{ state: "account,balance\nann,200-\n" }, "", "write -200 or 200"],
  [{ batch: toBatchCsv("a,ann,bo,$12", "b,ann,bo,50¢") }, "--scale 2", '"50¢" is not a number'],
  [
    { batch: toBatchCsv("a,ann,bo,$12", "b,ann,bo,5", "c,ann,bo,€5") },
    "",
    'row 4: column "amount": "€5": the column has amounts in $ and €',
  ],
  [{ state: "account,balance\nann,£12\nbo,¥5\n" }, "", "the column has amounts in £ and ¥"],
  [{ batch: toBatchCsv("a,ann,bo,12.500") }, "", '"12.500" is ambiguous (12.5 or 12500)'],
  [
    { batch: toBatchCsv("a,ann,bo,12.345") },
    "--scale 2",
    '"12.345" is ambiguous (12.345 or 12345)',
  ],
  [{ batch: toBatchCsv('a,ann,bo,"1,234"') }, "--scale 3", '"1,234" is ambiguous (1.234 or 1234)'],
  [{ batch: toBatchCsv('a,ann,bo,"1,200"') }, "--scale 2", '"1,200" is ambiguous (1.2 or 1200)'],
  [filesWithAmbiguousDots, "--scale 0", '"12.000" is ambiguous (12 or 12000)'],
  [{ batch: toBatchCsv("a,ann,bo,12.50") }, "", "for decimal amounts, pass --scale 2"],
  [{ batch: toBatchCsv("a,ann,bo,0.125") }, "--scale 2", "more decimal places than --scale 2"],
  [{ batch: toBatchCsv("a,ann,bo,1.23457E+11") }, "", "was rounded by a spreadsheet"],
  [{ batch: toBatchCsv("a,ann,bo,1,200") }, "", `row 2: "200" is beyond the header's 4 columns`],
  [{ state: "k,balance\nann,1,200\n" }, "", `row 2: "200" is beyond the header's 2 columns`],
  [{ state: '{"ann": 0.1234567890123456}' }, "--scale 18", "may have lost digits"],
  [{ batch: toBatchCsv("rent,ann,,50") }, "", 'batch: row 2: the column "target" is empty'],
  [
    { batch: '{"id":"a","operation":"transfer","input":{"source":"ann","target":"","amount":1}}' },
    "",
    'The operation "a" has an empty key',
  ],
  [{ batch: toBatchCsv("a,ann,bo ,1") }, "", 'would create the key "bo ", but state has "bo"'],
  [
    { batch: toBatchCsv("a,ann, cy,1", "b,ann,cy,1") },
    "",
    '"a" would create the key " cy", but the batch also creates "cy"',
  ],
  [
    { batch: toBatchCsv("a,ann,cy/EUR,1", "b,ann,cy /EUR,1") },
    "",
    '"b" would create the key "cy /EUR"',
  ],
  [{ batch: toBatchCsv("a,ann,bo,50", "Total,-,-,50") }, "", "looks like a row of totals"],
  [{ state: "k,balance\nann,99\nbo ,1\n" }, "", 'would create the key "bo", but state has "bo "'],
  [
    { batch: toBatchCsv("a,ann,bo,50", "Total,,,50") },
    "",
    'row 3: "Total" looks like a row of totals',
  ],
  [
    { batch: "source,target,amount\nann,bo,5\nann,bo,6\nSumme,bo,11\n" },
    "",
    'row 4: "Summe" looks like a row of totals',
  ],
  [{ batch: "source,target,amount,when\n" }, "", 'Pass --ignore-column "when"'],
  [{ batch: "source,target,amount,Amount\n" }, "", 'the column "Amount" appears twice'],
  [{ state: "a;b;c\nann;1;2\n" }, "", 'found "a", "b", "c"; choose them with --key-column'],
  [{}, "--key-column owner", 'there is no column "owner" among "account", "balance"'],
  [{}, "--scale 2 --amount-field cost", "--amount-field cost: there is no such Int field"],
  [
    { "rules.json": createRules({ cap: { atMost: 100, key: "Bo" } }) },
    "",
    'state has no key "Bo", which the limit "cap" names.\n\nHint: Keys match exactly. Did you mean "bo"?',
  ],
  [
    { "rules.json": createRules({ cap: { atMost: 9, sumOf: ["ann", "zed"] } }, {}) },
    "",
    'rules.json: The bound "cap" refers to the key "zed"',
  ],
])('admit rejects the files %j with the flags "%s" and writes nothing', (files, flags, message) =>
  expectFailure(admit(files, flags), message),
);

test("admit without a state rejects two new keys that differ only by spaces", () =>
  expectFailure(
    yichus("admit rules.json --batch batch", { batch: toBatchCsv("a,ann,cy,1", "b,ann,cy ,1") }),
    '"b" would create the key "cy "',
  ));

test.each<[Files, string]>([
  [
    { "rules.json": createRules({ cap: { atMost: 100, key: "bob" } }) },
    'Warning: state has no key "bob", which the limit "cap" names; similar keys: "bo".\n',
  ],
  [
    { state: "account,balance\nann,200\nbo,60\nTotal,260\n" },
    'Warning: state: row 4: "Total" looks like a row of totals, but is read as a key. Delete the row if it is not one.\n',
  ],
  [{ "rules.json": createRules({ cap: { atMost: 100, key: "bo" } }), state: "k,v\nann,99\n" }, ""],
])("admit succeeds on the files %j with the warning %j", async (files, stderr) => {
  expect(await admit(files)).toMatchObject({ exitCode: 0, stderr });
});

test("with --scale, admit reads limits as decimal amounts, and both admit and explain print decimal amounts", async () => {
  const files = {
    "rules.json": createRules({ cap: { atMost: 100, key: "bo" } }, { newKeys: "0.5" }),
    batch: toBatchCsv("a,ann,bo,39.99", "b,ann,bo,0.02", "c,ann,cy,1"),
  };
  const { stdout, written } = await admit(files, "--scale 2 --result r.json");
  expect(stdout).toContain("cap on bo, 0.01 over");
  expect(written["next"]).toBe("account,balance\nann,159.01\nbo,99.99\ncy,1.50\n");
  expect(await yichus("verify-certificate r.json", written)).toMatchObject({ exitCode: 0 });
  const compact = (await admit(files, "--scale 2 --result r.json --compact")).written;
  expect((await yichus("explain r.json b", compact)).stdout).toContain(
    "(bo at most 100.00): it adds 0.02, but the headroom is 0.01 (39.99 of 40.00 is reserved by a)",
  );
  await expectFailure(yichus("verify-certificate r.json", compact), "without --compact");
});

test("when an input has several numeric fields, --scale applies only to those that --amount-field names", async () => {
  const operations = { transfer: { ...transfer, notes: ["invoice"] } };
  const text = generateProgram(
    { operations, limits: {} },
    { package: "P", description: "Transfers." },
  );
  const files = {
    "p.bosatsu": text.replace('invoice: String = ""', "invoice: Int"),
    batch: "source,target,amount,invoice\nann,bo,1.5,17\n",
  };
  const commandLine = "admit p.bosatsu --batch batch --state state --scale 2 --format json";
  await expectFailure(
    yichus(commandLine, files),
    "Transfer has several numeric fields: amount, invoice",
  );
  const { stdout } = await yichus(`${commandLine} --amount-field amount`, files);
  expect(JSON.parse(stdout).operations).toMatchObject([
    { input: { amount: "150", invoice: "17" } },
  ]);
});

describe("--carry", () => {
  /** Runs a batch, and returns the files for the next run. */
  async function runAndCarry(files: Files, flags = ""): Promise<Files> {
    const { exitCode, stderr, written } = await admit(files, `--carry queue ${flags}`);
    expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: "" });
    return { queue: written["queue"] ?? "", state: written["next"] ?? "" };
  }

  test("rejects an id that any earlier batch admitted", async () => {
    const second = await runAndCarry({
      ...(await runAndCarry({})),
      batch: toBatchCsv("tea,ann,bo,1"),
    });
    await expectFailure(
      admit(second, "--carry queue"),
      'batch: row 2: id: "rent" was already admitted, according to queue',
    );
  });

  test("gives rows without ids generated ids that differ from those of queued and previously admitted rows", async () => {
    const batch = "source,target,amount\nann,bo,500\nann,bo,5\n";
    const second = await runAndCarry({ ...(await runAndCarry({ batch })), batch });
    expect(JSON.parse(second["queue"] ?? "")).toMatchObject({
      operations: [{ id: "row 2" }, { id: "row 2 of batch 2" }],
      admitted: ["row 3", "row 3 of batch 2"],
    });
    expect(second["state"]).toBe("account,balance\nann,190\nbo,70\n");
  });

  test("rejects a stale state with a recovery hint, and accepts it with --accept-state", async () => {
    const { queue = "" } = await runAndCarry({
      batch: toBatchCsv("rent,ann,bo,50", "car,ann,bo,900"),
    });
    await expectFailure(admit({ queue }, "--carry queue"), "Pass the balances after that write");
    const deposited = { queue, batch: toBatchCsv(), state: "account,balance\nann,1150\nbo,110\n" };
    await expectFailure(admit(deposited, "--carry queue"), "pass --accept-state");
    const { state } = await runAndCarry(deposited, "--accept-state");
    expect(state).toBe("account,balance\nann,250\nbo,1010\n");
  });

  test("rejects a queue whose amounts were written at a different scale", async () => {
    const files = await runAndCarry({ batch: toBatchCsv("car,ann,bo,900") }, "--scale 2");
    await expectFailure(admit(files, "--carry queue"), "Pass --scale 2 until the queue is empty");
  });
});

describe("--next-state keeps an empty string apart from NULL", () => {
  const csv = 'account,balance,note,tag\nann,200,"",\nbo,60,,""\n';
  const records = [
    { account: "ann", balance: "200", note: "", tag: null },
    { account: "bo", balance: "60", note: null, tag: "" },
  ];
  const convert = async (state: string, next: string) => {
    const flags = `--key-column account --balance-column balance --next-state ${next}`;
    const files = { state, batch: toBatchCsv("nothing,ann,bo,0") };
    const { written } = await yichus(
      `admit rules.json --batch batch --state state ${flags}`,
      files,
    );
    return written[next] ?? "";
  };

  test.each([
    ["CSV", csv],
    ["JSON", JSON.stringify(records)],
  ])("in a %s file", async (_, state) => {
    expect(await convert(state, "next.csv")).toBe(csv);
    expect(JSON.parse(await convert(state, "next.json"))).toEqual(records);
  });
});
