import { readFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { beforeAll, describe, expect, test } from "vitest";

import { inMemory, publishInto, reports } from "./audit.testing.ts";
import { addressPlace, audit, folderPlace } from "./standalone/index.ts";

const site = path.join(
  createTemporaryDirectory(path.join(os.tmpdir(), "receipts-audit-test-")),
  "site",
);
let names: readonly string[] = [];

beforeAll(async () => {
  await publishInto(site);
  names = (await (await folderPlace(site)).list?.()) ?? [];
  expect(names).toContain("SHA256SUMS");
});

describe("the audit detects a change and names the file", () => {
  test("when the first, middle or last byte of any file is flipped", async () => {
    const read = inMemory(site, names);
    const unseen: string[] = [];
    for (const name of names.filter((each) => each !== "execution.json")) {
      const bytes = readFileSync(path.join(site, name));
      const { length } = bytes;
      for (const at of length === 0 ? [] : new Set([0, length >> 1, length - 1])) {
        const flipped = Buffer.from(bytes);
        flipped[at] = (flipped[at] ?? 0) ^ 1;
        const report = await audit(read(name, flipped));
        if (report.status !== 1 || !reports(report, name)) unseen.push(`${name} at ${at}`);
      }
    }
    expect(unseen).toEqual([]);
  });

  test("when any byte of the checksum list is flipped", async () => {
    const original = readFileSync(path.join(site, "SHA256SUMS"));
    const read = inMemory(site, names);
    const unseen: number[] = [];
    for (let at = 0; at < original.length; at += 7) {
      const flipped = Buffer.from(original);
      flipped[at] = (flipped[at] ?? 0) ^ 1;
      const line = original
        .toString()
        .slice(original.lastIndexOf("\n", at) + 1)
        .replace(/\n.*/s, "");
      // Files of other lines would be read as in a sound copy, some hundred times.
      const skip = (name: string) =>
        name !== "SHA256SUMS" && names.includes(name) && !line.endsWith(name);
      const report = await audit(read("SHA256SUMS", flipped), { skip });
      if (report.status !== 1 || !reports(report, "SHA256SUMS")) unseen.push(at);
    }
    expect(unseen).toEqual([]);
  });

  test("when any file is extended by a byte or emptied", async () => {
    const unseen: string[] = [];
    const read = inMemory(site, names);
    for (const name of names.filter((each) => each !== "execution.json")) {
      const bytes = readFileSync(path.join(site, name));
      for (const changed of [Buffer.concat([bytes, Buffer.from("\n")]), Buffer.of()]) {
        if (changed.equals(bytes)) continue;
        const report = await audit(read(name, changed));
        if (report.status === 0 || !reports(report, name)) unseen.push(name);
      }
    }
    expect(unseen).toEqual([]);
  });
});

describe("a copy at a URL", () => {
  test("gives an incomplete audit if the server is unreachable", async () => {
    const report = await audit(addressPlace("http://127.0.0.1:1/"));
    expect(report).toMatchObject({ status: 2, problems: [{ kind: "could not check" }] });
  });
});
