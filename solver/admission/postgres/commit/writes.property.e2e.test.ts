import fc from "fast-check";
import { test } from "vitest";
import { includesNightly } from "../../../../tests/support/nightly.ts";
import { assertAsyncProperty } from "../../../../tests/support/property.ts";
import { useTestServer } from "../database.testing.ts";
import {
  createProgram,
  expectSameAsOneByOne,
  programArbitrary,
  statements,
} from "./writes-oracle.testing.ts";

const { createDatabase } = await useTestServer();

test.for(statements)("a service under load leaves the same data as one by one with: %s", (write) =>
  expectSameAsOneByOne(createDatabase, createProgram([write])),
);

test("two admitters leave the same data as one by one, with any writes and triggers", () =>
  assertAsyncProperty(
    fc.asyncProperty(programArbitrary, (program) => expectSameAsOneByOne(createDatabase, program)),
    { numRuns: includesNightly ? 120 : 45 },
  ));
