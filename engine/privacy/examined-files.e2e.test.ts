import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { audit } from "../commands/audit.ts";
import { publish } from "../commands/publish.ts";
import { acceptWith, newRepository, readAllBelow } from "../git/repository.testing.ts";
import { inRoot } from "../project.ts";
import { added, addOutput, printed, read, write } from "../runs/discovery/project.testing.ts";

const script = "test -f notes.txt && echo 12 | tee time.txt";
const listAccepted = () =>
  ["stdout.txt", "time.txt"].filter((name) => existsSync(inRoot("accepted/bench", name)));

function newBlog(): void {
  newRepository({ ".gitignore": "/time.txt\n" });
  write("notes.txt", "an idea for later\n");
}

test.each([{ recorded: true }, {}])(
  "a file that a run with %o only examines is withheld, and its outputs are published",
  async (options) => {
    newBlog();
    const output = await addOutput("bench", script, options);
    expect(output).not.toContain("reads the withheld");
    expect(output.includes("`audit --rerun` is incomplete")).toBe(!("recorded" in options));
    await acceptWith();
    await printed(() => publish("site", { allowUnavailable: false }));
    expect(read("site/artifacts/bench/stdout.txt")).toBe("12\n");
    expect(read("site/artifacts/bench/time.txt")).toBe("12\n");
    expect(readAllBelow(inRoot("site"))).not.toContain("an idea");
    const digests = { manifest: undefined, execution: undefined, wait: undefined };
    const flags = { ...digests, rerun: false, "allow-partial": false, json: false };
    expect(await printed(() => audit("site", flags))).toMatchObject({ result: 0 });
  },
);

test.each<[string, () => unknown]>([
  ["git now ignores it", () => write(".gitignore", ".receipts\n/*.txt\n")],
  [
    "another run withholds it",
    () => added("count", "wc -l notes.txt", { withhold: ["notes.txt"] }),
  ],
])("an examined file withholds the outputs if %s", async (_, change) => {
  newBlog();
  await added("bench", script);
  await change();
  await acceptWith();
  expect(listAccepted()).toEqual([]);
  await added("bench", script);
  await acceptWith();
  expect(listAccepted()).toEqual([]);
});
