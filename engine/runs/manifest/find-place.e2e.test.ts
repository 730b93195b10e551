import { expect, test } from "vitest";
import { runReceipts } from "../../command-line.testing.ts";
import { commit, newRepository } from "../../git/repository.testing.ts";
import { root } from "../../project.ts";
import { read, write } from "../discovery/project.testing.ts";

async function receipts(command: string): Promise<void> {
  const { status, output } = await runReceipts(root, command.split(" "));
  expect(status, output).toBe(0);
}

test.for([
  ["by a flag", "--reads ** --", {}],
  ["without the tracer", "--", { RECEIPTS_TRACE: "0" }],
] as const)(
  "a run that gets the glob ** %s sees the output of an older run that follows it",
  async ([, flags, env]) => {
    newRepository({ "w.sh": "echo 1 > d.txt", "a.sh": "echo 0" }, env);
    await receipts("add writer -- sh w.sh");
    await receipts("add a -- sh a.sh");
    await receipts("accept");
    commit();
    expect(read("deploy-manifest.json")).toMatch(/"id": "a".*"id": "writer"/s);
    write("a.sh", "ls d.txt");
    await receipts(`add a ${flags} sh a.sh`);
    await receipts("accept");
    await receipts("rerun --all");
    expect(read("accepted/a/stdout.txt")).toBe("d.txt\n");
  },
);

test("a run that gets the glob ** does not see the withheld output of a newer run", async () => {
  newRepository({ "w.sh": "echo secret > d.txt", "a.sh": "echo 0", "p.txt": "public\n" });
  await receipts("add g/a -- sh a.sh");
  await receipts("add g/writer -- sh w.sh");
  await receipts("accept --withhold d.txt");
  commit();
  write("a.sh", "cat *.txt");
  await receipts("add g/a --reads ** -- sh a.sh");
  await receipts("accept");
  expect(read("accepted/g/a/stdout.txt")).toBe("public\n");
});
