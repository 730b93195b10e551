import { describe, expect, test } from "vitest";
import { getCloneCommands, getRepositoryUrl } from "./repository-url.ts";

const workflowEnv = {
  GITHUB_SERVER_URL: "https://github.com",
  GITHUB_REPOSITORY: "nobody/receipts",
};

describe("the repository URL", () => {
  test.each([
    [{}, undefined],
    [workflowEnv, "https://github.com/nobody/receipts"],
    [{ ...workflowEnv, RECEIPTS_REPOSITORY: "" }, "https://github.com/nobody/receipts"],
    [{ ...workflowEnv, RECEIPTS_REPOSITORY: "https://git.example/r" }, "https://git.example/r"],
    [{ GITHUB_SERVER_URL: "https://github.com" }, undefined],
  ])("for the environment %j is %s", (environment, expected) => {
    expect(getRepositoryUrl(environment)).toBe(expected);
  });

  test.each(["git@git.example:r", "git.example/r", "https://git.example/$(r)", "javascript:r"])(
    "is rejected with an error if RECEIPTS_REPOSITORY is %s",
    (invalidUrl) => {
      expect(() => getRepositoryUrl({ RECEIPTS_REPOSITORY: invalidUrl })).toThrow(
        `RECEIPTS_REPOSITORY is not a web address: ${invalidUrl}`,
      );
    },
  );
});

test("the clone commands use the repository URL, and are empty if it is unknown", () => {
  expect(getCloneCommands("https://git.example/r")).toEqual([
    "git clone https://git.example/r receipts",
    "cd receipts",
  ]);
  expect(getCloneCommands(getRepositoryUrl({}))).toEqual([]);
});
