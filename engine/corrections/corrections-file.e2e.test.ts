import { expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { refresh } from "../index.ts";
import { root } from "../project.ts";
import { acceptAll, added, newProject, read, write } from "../runs/discovery/project.testing.ts";

test("other JSON in the place of a run's corrections is kept with a warning, unless it is an output", async () => {
  newProject({});
  await added("rides", "echo 655");
  await added("writer", "echo {} >.corrections.json");
  await acceptAll();
  const file = "accepted/rides/.corrections.json";
  write(file, "{}");
  const lines: string[] = [];
  await refresh({ log: (line) => lines.push(line) });
  for (const command of ["rerun", "accept"])
    lines.push((await runReceipts(root, [command])).output);
  expect(lines.join("\n").match(/\S+(?= is not a corrections file)/g)).toEqual([file, file, file]);
  expect(read(file)).toBe("{}");
});
