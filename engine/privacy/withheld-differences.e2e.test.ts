import { expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { acceptWith, newRepository } from "../git/repository.testing.ts";
import { root } from "../project.ts";
import { added, write } from "../runs/discovery/project.testing.ts";

test.each([
  ["a changed line", "cat staff.txt"],
  ["a JSON value", `printf '{"count": "%s"}' $(cat staff.txt)`],
  ["a JSON key", `printf '{"%s": 1}' $(cat staff.txt)`],
  ["a line that differs in a second execution", "echo $(cat staff.txt) $(date +%N)"],
])(
  "rerun does not print %s of a public output whose run reads a withheld input",
  async (_, script) => {
    newRepository({
      "staff.txt": "confidential\n",
      "job.sh": `printf '{"count": %s}' $(wc -l < staff.txt) > out.json`,
    });
    await added("job", ["sh", "job.sh"], { withhold: ["staff.txt"], publish: ["job.sh"] });
    await acceptWith({ publish: ["out.json"] });
    write("job.sh", `${script} > out.json`);
    const { status, output } = await runReceipts(root, ["rerun", "--twice", "--format", "json"]);
    expect(status, output).toBe(1);
    expect(output).not.toContain("confidential");
    expect(output).toContain("the run reads the withheld staff.txt");
  },
);
