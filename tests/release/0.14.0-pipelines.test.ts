import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { scratchDirectory } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";

const installed = installedPackages("receipts", "@receipts/astro");
const addPay = "add pay --publish pay.sh --withhold data/pay.csv -- sh pay.sh";

function createProject(files: Readonly<Record<string, string>>, env: NodeJS.ProcessEnv = {}) {
  const directory = scratchDirectory();
  const receipts = (line: string, expected = 0) => {
    const { status, stdout, stderr } = installed.run("receipts", line.split(" "), directory, env);
    expect(status, `receipts ${line}: ${stdout}${stderr}`).toBe(expected);
    return stdout;
  };
  mkdirSync(path.join(directory, "data"));
  const all = {
    ".gitignore": "/data/pay.csv\n",
    "data/a.csv": "1\n",
    "pay.sh": "echo 2 >data/pay.csv",
    ...files,
  };
  for (const [name, text] of Object.entries(all)) writeFileSync(path.join(directory, name), text);
  execFileSync("sh", ["-c", "git init -q && git add --all"], { cwd: directory });
  receipts("init");
  return receipts;
}

test("a recorded run with ** fails on a new output of an earlier run", () => {
  const receipts = createProject({});
  receipts("add more -- echo 0");
  receipts("add show --recorded --reads ** -- ls data");
  receipts("accept");
  receipts("add more -- cp data/a.csv data/b.csv");
  receipts("accept more");
  expect(receipts("rerun", 1)).toContain("data/b.csv");
});

test("an untraced run with ** is recorded again after a later run has written a file", () => {
  const receipts = createProject({}, { RECEIPTS_TRACE: "0" });
  receipts("add show --recorded --reads ** -- cat data/a.csv");
  receipts(addPay);
  receipts("add more -- cp data/a.csv data/b.csv");
  receipts("accept --publish data/a.csv");
  receipts("accept show --record");
});

test("--reads, --env and a required module name the withheld input of an untraced run", () => {
  const files = {
    "computed.sh": "name=pay; cat data/$name.csv",
    "variable.sh": "cat $FILE",
    "main.js": 'require("./load");',
    "load.js": 'console.log(require("fs").readFileSync("data/pay.csv").length);',
  };
  const receipts = createProject(files, { RECEIPTS_TRACE: "0" });
  receipts(addPay);
  receipts("add computed --reads data/pay.csv -- sh computed.sh");
  receipts("add variable --env FILE=data/pay.csv -- sh variable.sh");
  receipts("add module -- node main.js");
  receipts("accept");
});

test("a later run can start to read the output of an untraced recording with **", () => {
  const receipts = createProject({}, { RECEIPTS_TRACE: "0" });
  receipts("add bench --recorded --reads ** -- cp data/a.csv bench.txt");
  receipts("add plot -- cp data/a.csv plot.txt");
  receipts("accept");
  receipts("accept bench --record");
  receipts("add plot -- cp bench.txt plot.txt");
  receipts("accept");
});
