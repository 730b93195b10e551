import { expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { root } from "../project.ts";
import {
  acceptAll,
  added,
  newProject,
  read,
  shareProject,
  write,
} from "../runs/discovery/project.testing.ts";

const prepare = shareProject(async () => {
  newProject({ ".gitignore": "pay.txt\n", "in/both.txt": "11\n" });
  const script = `mkdir -p a b; cat in/both.txt >/dev/null; echo '{"n": 12}'
    echo 13 >a/one.txt; echo 14 >a/both.txt; echo 15 >a/two.txt; echo 16 >b/two.txt; echo 17 >a/pay.txt`;
  await added("sum", script, { publish: ["in/both.txt"], withhold: ["a/pay.txt"] });
  await acceptAll();
});

const mark = (target: string, value = "") =>
  `It is <!-- receipts sum ${target} -->${value}<!-- /receipts -->.`;
const run = (...args: string[]) => runReceipts(root, args);

test.for([
  ["one.txt /0", "13"],
  ["./a/two.txt /0", "15"],
  ["stdout /n", "12"],
  ["both.txt /0", "11"],
] as const)(
  "the marker %s shows %s, and publish and the audit report another value",
  async ([target, value]) => {
    await prepare();
    write("page.md", mark(target));
    await run("accept");
    expect(read("page.md")).toBe(mark(target, value));
    write("dist/index.html", mark(target, value));
    expect((await run("publish", "dist")).output).not.toContain("not a published output");
    write("dist/index.html", mark(target, "99"));
    for (const command of ["audit", "publish"])
      expect((await run(command, "dist")).output).toContain(`is ${value}; the page says 99`);
  },
);

test.for([
  ["two.txt /0", "Write one of: a/two.txt, b/two.txt"],
  ["pay.txt /0", "the output a/pay.txt is withheld"],
  ["pay.txt /0", "`receipts accept sum --publish`"],
  ["ne.txt /0", "has no output ne.txt"],
] as const)("the marker %s is refused: %s", async ([target, message]) => {
  await prepare();
  write("page.md", mark(target));
  expect((await run("accept")).output).toContain(message);
  expect(read("page.md")).toBe(mark(target));
});
