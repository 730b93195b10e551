import { expect, test, vi } from "vitest";
import { publish } from "../commands/publish.ts";
import { rerunProject } from "../commands/rerun.ts";
import { acceptWith, editRuns, newRepository, readAllBelow } from "../git/repository.testing.ts";
import { inRoot, manifestPath } from "../project.ts";
import {
  added,
  addOutput,
  printed,
  read,
  rerunReport,
  write,
} from "../runs/discovery/project.testing.ts";

const stdout = "accepted/demo/a/stdout.txt";

test("a run fails, and does not show the secret, once a public output has it", async () => {
  newRepository({ "run.sh": "echo 1 | tee settings.txt\n" });
  vi.stubEnv("TOKEN", "PRIVATE-VALUE");
  await added("demo/a", ["sh", "run.sh"], { "secret-env": ["TOKEN"] });
  await acceptWith({ publish: [stdout, "settings.txt"] });
  for (const [line, place] of [
    ['echo "using $TOKEN"; echo 1 > settings.txt', "standard output"],
    ['echo "$TOKEN" > settings.txt', "settings.txt"],
  ]) {
    write("run.sh", `${line}\n`);
    const report = await rerunReport();
    expect(report).toContain(`writes the value of TOKEN to ${place}`);
    await expect(acceptWith()).rejects.toThrow("cannot be accepted");
    expect(report + readAllBelow(inRoot("accepted"))).not.toContain("PRIVATE-");
  }
});

const warning = "warning: demo/a writes the value of REGION to standard output";

test("a printed variable of --env gives a warning, until its value suggests a credential", async () => {
  newRepository({}, { REGION: "ap-northeast-1" });
  expect(await addOutput("demo/a", "echo $REGION", { env: ["REGION"] })).toContain(warning);
  vi.stubEnv("REGION", "ap-southeast-2");
  expect(await acceptWith()).toContain(warning);
  const flags = { all: false, twice: false, json: false };
  expect(await printed(() => rerunProject(undefined, flags))).toEqual({
    result: 0,
    output: expect.stringContaining(warning),
  });
  await printed(() => publish("../site", { allowUnavailable: false }));
  expect(read(`../site/${manifestPath}`)).not.toContain("inOutputs");
  expect(read(manifestPath)).not.toContain("southeast");
  vi.stubEnv("REGION", "0f3a9c1b7d2e4f68");
  await expect(acceptWith()).rejects.toThrow("cannot be accepted");
});

test.for([
  ["--secret-env", "REGION", { "secret-env": ["REGION"] }],
  ["--env with the name of a credential", "API_TOKEN", { env: ["API_TOKEN"] }],
] as const)(
  "a printed variable of %s is withheld, and cannot be published",
  async ([, name, options]) => {
    newRepository({}, { [name]: "ap-northeast-1" });
    expect(await addOutput("demo/a", `echo $${name}`, options)).toContain(
      "is withheld: the run reads",
    );
    await expect(acceptWith({ publish: [stdout] })).rejects.toThrow(`writes the value of ${name}`);
  },
);

test("a printed variable of an earlier release fails, until it is declared public as the message says", async () => {
  newRepository({}, { REGION: "ap-northeast-1" });
  await added("demo/a", "echo $REGION", { env: ["REGION"] });
  await editRuns((run) => ({
    ...run,
    environment: run.environment?.map(({ inOutputs: _, ...variable }) => variable),
  }));
  await expect(acceptWith({ publish: [stdout] })).rejects.toThrow(
    '{ "name": "REGION", "value": "VALUE" }',
  );
  await editRuns((run) => ({ ...run, environment: [{ name: "REGION", value: "ap-northeast-1" }] }));
  expect(await acceptWith()).not.toContain("warning");
});
