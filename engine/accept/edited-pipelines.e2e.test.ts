import { expect, test } from "vitest";
import { artifactsDirectory } from "../project.ts";
import { read, write } from "../runs/discovery/project.testing.ts";
import { editScripts, newPipeline, readResult, receipts } from "./pipeline.testing.ts";

const pay = "echo $((4000 + 711)) >data/pay.csv";
const more = "echo 2 >data/b.csv";

test("a former output that its author has edited is an input of a wildcard", async () => {
  await newPipeline({ more, show: "cat data/*.csv" });
  editScripts({ more: "echo 0" });
  write("data/b.csv", "3\n");
  await receipts("accept");
  expect(readResult("show")).toBe("1 3");
});

test("a recorded run with ** reports a new output of its producer", async () => {
  await newPipeline({ more, "show --recorded --reads **": "cat data/b.csv; ls data" });
  editScripts({ more: `${more}; echo 3 >data/c.txt` });
  await receipts("accept more");
  expect(await receipts("rerun", 1)).toContain("data/c.txt");
});

test("the accept that withholds a file quotes no failing reader", async () => {
  await newPipeline({ pay: "echo 0", check: "! grep -h .. data/*.csv >&2" });
  editScripts({ pay });
  expect(await receipts("accept --withhold data/pay.csv", 1)).not.toMatch(/\b4711\b/);
});

test("the accept that withholds a file keeps its rows out of all reports", async () => {
  await newPipeline({ more, join: "cat data/*.csv >all.txt", check: "! grep .. all.txt >&2" });
  editScripts({ more: `${more}; ${pay.replace("pay", "c")}` });
  expect(await receipts("accept --withhold data/c.csv", 1)).not.toMatch(/\b4711\b/);
  expect(read(`${artifactsDirectory}/rerun.json`)).not.toMatch(/\b4711\b/);
});

test("a recorded run with ** needs consent once it uses a withheld input", async () => {
  await newPipeline({ "pay --withhold data/pay.csv": pay, "show --recorded --reads **": "echo 0" });
  editScripts({ show: "cat data/*.csv" });
  expect(await receipts("accept show --record", 1)).toContain("--publish stdout.txt");
  await receipts("add show --reads ** -- sh show.sh");
  expect(await receipts("accept show", 1)).toContain("--publish stdout.txt");
});

test("a module of a Python package can name a withheld input", async () => {
  await newPipeline({ "pay --withhold data/pay.csv": pay, show: "echo 0" });
  write("lib/load.py", 'print(len(open("data/pay.csv").read()))');
  editScripts({ show: "python3 -m lib.load" });
  await receipts("accept show");
  expect(readResult("show")).toBe("5");
});
