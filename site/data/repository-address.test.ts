import { describe, expect, test } from "vitest";
import { copyLines, repositoryAddress } from "./repository-address.ts";

const ofWorkflow = {
  GITHUB_SERVER_URL: "https://github.com",
  GITHUB_REPOSITORY: "nobody/receipts",
};

describe("the repository is", () => {
  test.each([
    [{}, undefined],
    [ofWorkflow, "https://github.com/nobody/receipts"],
    [{ ...ofWorkflow, RECEIPTS_REPOSITORY: "" }, "https://github.com/nobody/receipts"],
    [{ ...ofWorkflow, RECEIPTS_REPOSITORY: "https://git.example/r" }, "https://git.example/r"],
    [{ GITHUB_SERVER_URL: "https://github.com" }, undefined],
  ])("by %j: %s", (environment, address) => {
    expect(repositoryAddress(environment)).toBe(address);
  });

  test.each(["git@git.example:r", "git.example/r", "https://git.example/$(r)", "javascript:r"])(
    "never %s, which is told",
    (named) => {
      expect(() => repositoryAddress({ RECEIPTS_REPOSITORY: named })).toThrow(
        `RECEIPTS_REPOSITORY is not a web address: ${named}`,
      );
    },
  );
});

test("a copy is made from there, or nothing is claimed of how", () => {
  expect(copyLines("https://git.example/r")).toEqual([
    "git clone https://git.example/r receipts",
    "cd receipts",
  ]);
  expect(copyLines(repositoryAddress({}))).toEqual([]);
});
