import { expect, test } from "vitest";
import { createClubProject, finding, scanFlags, tablelessSetup } from "./club.testing.ts";

const { run } = await createClubProject();

test("a finding is reproduced if the server creates the tables", async () => {
  const flags = {
    ...scanFlags,
    setup: tablelessSetup,
    serve: "sh club migrate 2>/dev/null; sh club serve",
  };
  const { out } = await run(undefined, { ...flags, save: "late" });
  expect(out).not.toContain("so it was saved too");
  expect(await run(finding.replace("races/found", "late"), {})).toMatchObject({
    status: 1,
    out: expect.stringContaining("BROKEN"),
  });
});

test("the candidate fixes of a saved finding get their verdicts", async () => {
  await run(undefined, { ...scanFlags, save: "races/found" });
  const { out } = await run(finding, { suggest: true });
  expect(out).toMatch(/serializable +holds, but \d+ need a retry/);
});
