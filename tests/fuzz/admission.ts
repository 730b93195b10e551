import { createMemoryFiles } from "@receipts/command-line/memory-files.ts";
import { decodeBatch } from "@receipts/formats/solver/batch.ts";
import { decodeDeferred } from "@receipts/formats/solver/deferred.ts";
import { verifyCertificate } from "../../solver/certificate/certificate.ts";
import { admit } from "../../solver/index.ts";
import { runVerifyCommand } from "../../solver/tasks/verify-certificate.ts";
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

const batch: FuzzSubject = {
  name: "batch decoder",
  inputs: mutatedTexts(batches),
  quickRuns: 2000,
  check: (text) => {
    const decoded = decodeBatch(text);
    if (decoded.ok) return "taken";
    const { code, pointer, position, message } = decoded.error;
    assertThat(message !== "", "a problem without a message");
    assertThat(
      code === "json" ? position !== undefined : /^(\/|$)/.test(pointer),
      "a problem without a location",
    );
    return "refused";
  },
};

/**
 * An admitted batch must have a valid certificate. A rejected one must give one error that names the batch, and no
 * result.
 */
const admission: FuzzSubject = {
  name: "admission of a batch",
  inputs: mutatedTexts(batches),
  quickRuns: 60,
  check: async (text) => {
    const result = await admit({ sources, batch: { path: "b.json", text } });
    if (!result.ok) {
      assertThat(/^b\.json(:\d+:\d+: |: at \/|: )/.test(result.printed), result.printed);
      return "refused";
    }
    const certified = verifyCertificate(result.document);
    assertThat(certified.ok, `invalid certificate: ${JSON.stringify(certified)}`);
    return "taken";
  },
};

const results = readRepositoryFiles("accepted/admission", "admission.json");

const certificate: FuzzSubject = {
  name: "certificate checker",
  inputs: mutatedTexts(results),
  quickRuns: 150,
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
    if (status === 0) return "taken";
    assertThat(
      status === 1
        ? output.out !== ""
        : /^r\.json: (invalid JSON|(this is )?not an? )/.test(output.error),
      output.error,
    );
    return "refused";
  },
};

const deferred: FuzzSubject = {
  name: "deferred operations",
  inputs: mutatedTexts([
    JSON.stringify({
      schema: "yichus.deferred/1",
      operations: JSON.parse(batches[0] ?? "[]").map((each: object, age: number) => {
        return { ...each, age: age + 1 };
      }),
    }),
  ]),
  quickRuns: 1500,
  check: (text) => {
    const decoded = decodeDeferred(text);
    assertThat(decoded.ok || decoded.error.message !== "", "a problem without words");
    return decoded.ok ? "taken" : "refused";
  },
};

export const admissionSubjects: readonly FuzzSubject[] = [batch, admission, certificate, deferred];
