import { expect, test } from "vitest";
import { config, expectFloodRefused, notebook, runCapped } from "./output-limits.testing.ts";
import { manifestPath } from "./project.ts";
import {
  acceptAll,
  added,
  newProject,
  read,
  rerunReport,
  write,
} from "./runs/discovery/project.testing.ts";

test.for([["js", 'const row = "y".repeat(50_000); while (true) console.log(row);']] as const)(
  "a flood in the second %s cell is refused with its line, and is in memory once",
  expectFloodRefused,
);

test("a standard error that is not kept may exceed its limit, and a failure quotes its end", async () => {
  newProject({ "a.sh": "dd if=/dev/zero bs=1M count=20 >&2; seq 5000 >&2; exit 1" });
  await expect(added("flood", ["sh", "a.sh"])).rejects.toThrow(
    /\[earlier output omitted\]\n4801\n.*\n5000\n/s,
  );
});

test.for([
  ["fails", "false", 300, /cell 2: the cell failed:\s+\[earlier output omitted\]\s+99801\n/],
  ["never ends", "sleep 1000", 3, /cell 2: the cell had not ended/],
] as const)("a cell that %s after a long output is named", async ([, code, timeout, message]) => {
  newProject({ ...config, "posts/a.mdx": notebook(". ./more.sh"), "birds/more.sh": "echo 2" });
  await acceptAll();
  const manifest = JSON.parse(read(manifestPath));
  write(manifestPath, JSON.stringify({ ...manifest, runs: [{ ...manifest.runs[0], timeout }] }));
  write("birds/more.sh", `seq 100000; ${code}`);
  expect(await rerunReport()).toMatch(message);
});

test.for([
  ["table.csv", "seq 300000 | sed s/$/,$N-of-the-rows/"],
  ["table.json", `echo [; seq 300000 | sed 's/.*/"&,'$N'-of-rows",/'; echo 0]`],
])(
  "a large %s whose every line changes is accepted in little memory, and gives a short review page",
  ([name, script]) => {
    newProject({ n: "1", "table.sh": `N=$(cat n); { ${script}; } >${name}` });
    for (const args of [["add", "table", "--", "sh", "table.sh"], ["accept"]])
      expect(runCapped(400, ...args).status).toBe(0);
    write("n", "2");
    expect(runCapped(400, "accept")).toMatchObject({ status: 0 });
    expect(read(".receipts/accepted.html")).toMatch(/Not shown: [\d,]+ more changes/);
    expect(read(".receipts/accepted.html").length).toBeLessThan(500_000);
  },
);
