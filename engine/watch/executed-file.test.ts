import { expect, test } from "vitest";
import { findExecutedFile } from "./executed-file.ts";

test.for([
  ["node count.mjs events.txt", "rain/count.mjs"],
  ["node --no-warnings --stack-size=2000 ../count.mjs", "count.mjs"],
  ["../.venv/bin/python3.12 -u ./count.py events.txt", "rain/count.py"],
  ["sh -e count.sh", "rain/count.sh"],
  ["Rscript --vanilla count.R", "rain/count.R"],
  ["./count events.txt", "rain/count"],
  ["cat events.txt", undefined],
  ["node", undefined],
  ["node --env-file events.txt count.mjs", undefined],
  ["node --eval=1 events.txt", undefined],
  ["python3 -um json.tool events.txt", undefined],
  ["sh -ec cat events.txt", undefined],
  ["perl -ne print events.txt", undefined],
] as const)("in rain/, the command %s executes the file %s", ([line, file]) => {
  const [program = "", ...args] = line.split(" ");
  expect(findExecutedFile({ command: [program, ...args], directory: "rain" })).toBe(file);
});
