import { expect, test, vi } from "vitest";
import { acceptWith, newRepository, readAllBelow } from "../git/repository.testing.ts";
import { inRoot } from "../project.ts";
import { added, rerunReport, write } from "../runs/execution/discovery/project.testing.ts";

test.for([
  ['echo "using $TOKEN"', "standard output"],
  ['echo "$TOKEN" > settings.txt', "settings.txt"],
] as const)("a run fails, and does not show the secret, once it does %s", async ([line, place]) => {
  newRepository({ "run.sh": "echo 1\n" });
  vi.stubEnv("TOKEN", "PRIVATE-VALUE");
  await added("demo/a", ["sh", "run.sh"], { "secret-env": ["TOKEN"] });
  await acceptWith();
  write("run.sh", `${line}\n`);
  const report = await rerunReport();
  expect(report).toContain(`writes the value of TOKEN to ${place}`);
  await expect(acceptWith()).rejects.toThrow("cannot be accepted");
  expect(report + readAllBelow(inRoot("accepted"))).not.toContain("PRIVATE-");
});
