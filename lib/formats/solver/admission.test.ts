import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { encodeWith } from "../json/encode-with.ts";
import { anyAdmissionSchema, decodeAdmission } from "./admission.ts";
import { operationSchema } from "./admission-operation.ts";
import { encodeAdmission, streamAdmissionJson } from "./encode-admission.ts";

const storedResults = ["escrow/admission.json", "parity/admission-parity.json"].map((path) =>
  readFileSync(new URL(`../../../accepted/admission/${path}`, import.meta.url), "utf8"),
);

test.for(storedResults)(
  "decoding and re-encoding a stored admission result gives the same text",
  (text) => {
    expect(encodeAdmission(decodeAdmission(text))).toBe(text);
  },
);

test.for([0, 1, 511, 512, 513, 2000])(
  "streaming a result with %i operations gives the same text as encoding it with the schema",
  (count) => {
    const admission = decodeAdmission(storedResults[0] ?? "");
    const [key] = admission.keys;
    const largeAdmission = {
      ...admission,
      keys:
        count === 0
          ? []
          : Array.from({ length: count }, () => key ?? admission.keys[0]).flatMap(
              (each) => each ?? [],
            ),
      operations: Array.from({ length: count }, (_, index) => ({
        ...admission.operations[index % admission.operations.length],
        id: `\\n  "operations": [],${index}`,
      })).flatMap((each) => operationSchema.parse(each)),
    };
    expect([...streamAdmissionJson(largeAdmission)].join("")).toBe(
      encodeWith(anyAdmissionSchema, largeAdmission),
    );
  },
);
