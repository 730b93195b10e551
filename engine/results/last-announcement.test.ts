import { expect, test } from "vitest";
import { findLastAnnouncement } from "./last-announcement.ts";

test.for([
  ["[[cell 1]]\n", "a", "1"],
  ["\n[[cell 1]]\né\n[[value 12]]\n", "a [[cell 13]]\n[[cell 14]] b\n[[end of 12]]\n", "12"],
] as const)(
  "the announcement that ends %j is found wherever the output is cut",
  ([start, rest, subject]) => {
    const expected = { subject, end: Buffer.byteLength(start) };
    const bytes = Buffer.from(start + rest);
    for (let at = 0; at <= bytes.length; at += 1) {
      const halves = [bytes.subarray(0, at), bytes.subarray(at)];
      const long = [Buffer.concat([bytes, Buffer.alloc(2 ** 17 - at, "y\n")])];
      for (const blocks of [halves, long])
        expect(findLastAnnouncement(blocks, ["cell", "value"])).toMatchObject(expected);
    }
  },
);
