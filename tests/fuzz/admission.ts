import { createMemoryFiles } from "@receipts/command-line/memory-files.ts";
import { decodeBatch } from "@receipts/formats/solver/batch.testing.ts";
import { decodeDeferred } from "@receipts/formats/solver/deferred.ts";
import { verifyCertificate } from "../../solver/certificate/certificate.ts";
import { runVerifyCommand } from "../../solver/commands/verify-certificate.ts";
import { admit } from "../../solver/index.ts";
import { readRepositoryFile, readRepositoryFiles } from "./corpus.ts";
import { mutatedTexts } from "./mutate.ts";
import { assertThat, type FuzzSubject } from "./subject.ts";

const directory = "content/demos/admission";
const batches = [`${directory}/batch-sample.json`, `${directory}/batch-24.json`].map(
  readRepositoryFile,
);
const sources = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"].map(
  (name) => ({
    path: name,
    text: readRepositoryFile(`${directory}/${name}`),
  }),
);

const batchDecoderSubject: FuzzSubject = {
  name: "batch decoder",
  inputs: mutatedTexts(batches),
  testRunCount: 2000,
  check: (text) => {
    const decoded = decodeBatch(text);
    if (decoded.ok) return "accepted";
    const { code, pointer, position, message } = decoded.error;
    assertThat(message !== "", "a problem without a message");
    assertThat(
      code === "json" ? position !== undefined : /^(\/|$)/.test(pointer),
      "a problem without a location",
    );
    return "rejected";
  },
};

/**
 * If the batch is accepted, its result must have a valid certificate. If it is rejected, there must be no result, and
 * one error that names the batch file.
 */
const admissionSubject: FuzzSubject = {
  name: "admission of a batch",
  inputs: mutatedTexts(batches),
  testRunCount: 60,
  check: async (text) => {
    const result = await admit({ sources, batch: { path: "b.json", text } });
    if (!result.ok) {
      assertThat(/^b\.json(:\d+:\d+: |: at \/|: )/.test(result.printed), result.printed);
      return "rejected";
    }
    const verification = verifyCertificate(result.document);
    assertThat(verification.ok, `invalid certificate: ${JSON.stringify(verification)}`);
    return "accepted";
  },
};

const results = readRepositoryFiles("accepted/admission", "admission.json");

const certificateSubject: FuzzSubject = {
  name: "certificate checker",
  inputs: mutatedTexts(results),
  testRunCount: 150,
  check: (text) => {
    const output = { out: "", error: "" };
    const status = runVerifyCommand(
      { file: "r.json" },
      {
        files: createMemoryFiles([{ name: "r.json", text }]),
        out: (chunk) => {
          output.out += chunk;
        },
        error: (chunk) => {
          output.error += chunk;
        },
      },
    );
    if (status === 0) return "accepted";
    assertThat(
      status === 1
        ? output.out !== ""
        : /^r\.json: (invalid JSON|cannot be read: line \d+ has a zero byte|(this is )?not an? )/.test(
            output.error,
          ),
      output.error,
    );
    return "rejected";
  },
};

const deferredOperationsSubject: FuzzSubject = {
  name: "deferred operations",
  inputs: mutatedTexts([
    JSON.stringify({
      schema: "yichus.deferred/1",
      operations: JSON.parse(batches[0] ?? "[]").map((operation: object, age: number) => {
        return { ...operation, age: age + 1 };
      }),
    }),
  ]),
  testRunCount: 1500,
  check: (text) => {
    const decoded = decodeDeferred(text);
    assertThat(decoded.ok || decoded.error.message !== "", "a problem without words");
    return decoded.ok ? "accepted" : "rejected";
  },
};

export const admissionSubjects: readonly FuzzSubject[] = [
  batchDecoderSubject,
  admissionSubject,
  certificateSubject,
  deferredOperationsSubject,
];
