import { existsSync, rmSync } from "node:fs";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test, vi } from "vitest";
import { sha256 } from "../../bytes.ts";
import { commit, editRuns, newRepository } from "../../git/repository.testing.ts";
import { artifactsDirectory, inRoot, manifestPath } from "../../project.ts";
import {
  added,
  read,
  runNamed,
  shareProject,
  write,
} from "../../runs/discovery/project.testing.ts";
import { withSeal } from "../../runs/recorded/seal.ts";
import { isPublic, row } from "../decision/payroll.testing.ts";
import { receipts } from "../pipeline.testing.ts";

const contents = new Map([
  ["top.txt", "94663\n"],
  ["double.txt", "189326\n"],
  ["stdout", ""],
]);
const getDigest = (text: string) => sha256(Buffer.from(text));
const listGuessable = () =>
  [...contents.values()].filter((text) => read(manifestPath).includes(getDigest(text)));
const forgetMachine = () => rmSync(inRoot(artifactsDirectory), { recursive: true });

/** Creates a chain of three runs, of which the first two have a short withheld output, and the last a public one. */
const newChain = shareProject(async (recorded: boolean, rows: string = row) => {
  newRepository({ ".gitignore": "pay.csv\n/top.txt\n/double.txt\n", "pay.csv": rows });
  await added("top", "tail -1 pay.csv | cut -d, -f2 >top.txt", { recorded });
  await added("double", "echo $((2 * $(cat top.txt))) >double.txt", { recorded });
  await added("size", "wc -c <double.txt", { recorded });
  await receipts("accept top double size --publish accepted/size/stdout.txt");
  commit();
});

/** Gives the runs the plain digests of a version 7 manifest. */
async function downgrade(): Promise<void> {
  const toPlain = <File extends Run["byproducts"][number] | Run["materials"][number]>(
    file: File,
  ): File => {
    const text = file.digest?.key ? contents.get(file.name) : undefined;
    const digest = { sha256: text === undefined ? file.digest?.sha256 : getDigest(text) };
    return { ...file, digest, ...(text && { bytes: text.length }) };
  };
  await editRuns(({ materials, products, byproducts, ...rest }) => {
    const files = { materials: materials.map(toPlain), products: products.map(toPlain) };
    const run = { ...rest, ...files, byproducts: byproducts.map(toPlain) };
    return run.recorded ? withSeal(run, run.recorded) : run;
  });
  write(manifestPath, read(manifestPath).replace(/manifest\/\d+/, "manifest/7"));
}

test.for([false, true])(
  "with recorded=%s, no withheld output has a plain digest or a size, and another machine checks it",
  async (recorded) => {
    await newChain(recorded);
    const manifest = read(manifestPath);
    expect(listGuessable()).toEqual([]);
    const { products } = runNamed("top");
    expect(products).toEqual([expect.not.objectContaining({ bytes: expect.anything() })]);
    expect(runNamed("double").materials[0]?.digest?.sha256).toBe(products[0]?.digest?.sha256);
    forgetMachine();
    for (const command of ["rerun --all", "status", "accept --all"]) await receipts(command);
    expect(read(manifestPath)).toBe(manifest);
    expect(await isPublic(getDigest("94663\n"))).toBe(false);
    await receipts("audit ../site");
    write("top.txt", "1\n");
    expect(await receipts("rerun", 1)).toContain("top.txt");
  },
);

test("equal outputs of different private files have different digests, also in the next run", async () => {
  const listDigests = () => ["top", "double"].map((id) => runNamed(id).products[0]?.digest?.sha256);
  await newChain(false);
  const before = listDigests();
  write("pay.csv", `Bruno,1\n${row}`);
  await receipts("accept");
  expect(new Set([...before, ...listDigests()]).size).toBe(4);
  forgetMachine();
  await receipts("rerun --all");
});

test("a keyed digest notices a changed output", async () => {
  await newChain(false);
  await editRuns((run) =>
    run.id === "top" ? { ...run, command: ["sh", "-c", "wc -l <pay.csv >top.txt"] } : run,
  );
  forgetMachine();
  expect(await receipts("rerun top", 1)).toContain("output top.txt changed");
});

test("a deploy without private files passes, and notices a reader that lags behind its writer", async () => {
  await newChain(true);
  const removePrivateFiles = () => {
    for (const name of ["pay.csv", "top.txt", "double.txt"]) rmSync(inRoot(name));
    forgetMachine();
  };
  removePrivateFiles();
  await receipts("rerun --all");
  write("pay.csv", "Bruno,1\n");
  await receipts("accept top --record");
  write("double.txt", "");
  removePrivateFiles();
  expect(await receipts("rerun --all", 1)).toContain("differs from the accepted output of top");
});

test("a recording keeps its withheld output after its private file has changed", async () => {
  await newChain(true);
  await receipts("accept top --as historical");
  write("pay.csv", "Bruno,1\n");
  rmSync(inRoot("top.txt"));
  await receipts("accept top --record --preview");
  await receipts("accept top --discard");
  await receipts("accept");
  expect(read("top.txt")).toBe("94663\n");
});

test.for([
  [false, "accept"],
  [true, "accept"],
  [true, "accept size"],
] as const)(
  "with recorded=%s, a version 7 manifest passes, and `%s` converts it",
  async ([recorded, command]) => {
    await newChain(recorded);
    const manifest = read(manifestPath);
    await downgrade();
    expect(listGuessable()).toHaveLength(3);
    forgetMachine();
    await receipts("rerun --all");
    await receipts(command);
    expect(read(manifestPath)).toBe(manifest);
  },
);

test("accept leaves the digests of a recording whose private file is absent", async () => {
  await newChain(true);
  await downgrade();
  const top = runNamed("top");
  rmSync(inRoot("pay.csv"));
  forgetMachine();
  await receipts("accept top");
  expect(runNamed("top")).toEqual(top);
  await receipts("rerun --all");
});

test.for([false, true])(
  "with recorded=%s, publishing an output gives it and its reader the plain digest",
  async (recorded) => {
    await newChain(recorded);
    await receipts("accept --publish top.txt");
    const digest = { sha256: getDigest("94663\n") };
    expect([runNamed("top").products[0]?.digest, runNamed("double").materials[0]?.digest]).toEqual([
      digest,
      digest,
    ]);
    await receipts("publish ../site");
    await receipts("audit ../site");
  },
);

test('an output keeps its plain digest without a private file, or with "publish": "digest"', async () => {
  newRepository({ ".gitignore": "pay.csv\nown.txt\n", "pay.csv": row });
  await added("own", "echo 1 >own.txt", { withhold: ["own.txt"] });
  await added("top", "cut -d, -f2 pay.csv >top.txt");
  await editRuns((run) => ({
    ...run,
    products: run.products.map((it) => (isWithheld(it) ? it : { ...it, publish: "digest" })),
  }));
  await receipts("accept");
  const digests = ["own", "top"].map((id) => runNamed(id).products[0]?.digest?.sha256);
  expect(digests).toEqual(["1\n", "94663\n"].map(getDigest));
  expect(existsSync(inRoot("accepted/top"))).toBe(false);
});

test("publish finds a copy of an output whose digest is keyed", async () => {
  await newChain(false);
  write("../site/leak.txt", "94663\n");
  expect(await receipts("publish ../site", 2)).toContain("a copy of the withheld top.txt");
});

test("a secret has no digest, and accept drops that of an earlier release", async () => {
  newRepository({}, { PIN: "4821" });
  await added("door", 'test -n "$PIN"', { "secret-env": ["PIN"], recorded: true });
  await receipts("accept");
  const manifest = read(manifestPath);
  expect(manifest).not.toContain(getDigest("4821"));
  const environment = [
    { name: "PIN", inherit: true, digest: { sha256: getDigest("4821") } } as const,
  ];
  await editRuns((run) => withSeal({ ...run, environment }, run.recorded ?? {}));
  vi.stubEnv("PIN", "1234");
  await receipts("rerun");
  await receipts("accept");
  expect(read(manifestPath)).toBe(manifest);
});

test.for(["recorded", "converted"])("a new secret fails no %s run", async (kind) => {
  newRepository({ ".gitignore": "pay.csv\n", "pay.csv": "1\n" }, { PIN: "4821" });
  const options = { "secret-env": ["PIN"], recorded: kind === "recorded" };
  await added("door", 'test -n "$PIN" && cat pay.csv', options);
  await receipts("accept");
  if (kind === "converted") await receipts("accept door --as recorded");
  vi.stubEnv("PIN", "1234");
  for (const command of ["rerun", "status", "publish ../site"]) await receipts(command);
});

/** Creates a run that publishes the size of `.env`, and withholds a copy of its first line. */
const newDoors = shareProject(async () => {
  newRepository({ ".gitignore": ".env\ncopy\n", ".env": "PIN=4821\nKEY=1\n" });
  await added("doors", "head -1 .env >copy; wc -c <.env");
  await receipts("accept doors --publish stdout.txt");
});

test("an ordinary run commits nothing that depends on its .env file, and fails only if a result changes", async () => {
  await newDoors();
  const manifest = read(manifestPath);
  write(".env", "PIN=4821\nKEY=2\n");
  await receipts("rerun");
  write(".env", "PIN=9137\nKEY=2\n");
  const report = await receipts("rerun", 1);
  expect(report).toContain("output copy changed");
  expect(report).not.toContain("historical");
  await receipts("accept");
  await receipts("rerun");
  expect(read(manifestPath)).toBe(manifest);
  forgetMachine();
  rmSync(inRoot("copy"));
  write(".env", "PIN=4821\nKEY=1\n");
  await receipts("rerun");
  write(".env", "PIN=48210\nKEY=1\n");
  await receipts("rerun", 1);
});

test.for([false, true])(
  "a printed secret variable has a digest only in a recording: %s",
  async (recorded) => {
    newRepository({}, { GATE: "4092" });
    await added("gate", 'echo "$GATE"', { "secret-env": ["GATE"], recorded });
    await receipts("accept");
    expect(read(manifestPath).includes(getDigest("4092\n"))).toBe(recorded);
    await receipts("rerun --all");
    if (recorded) return;
    vi.stubEnv("GATE", "1177");
    await receipts("rerun --all", 1);
    forgetMachine();
    await receipts("rerun --all");
  },
);

test("accept backs up an edited output that has a blank digest", async () => {
  await newDoors();
  write("copy", "my notes\n");
  expect(await receipts("accept --all")).toContain("your version of copy");
});

test("a conversion replaces each blank digest, and needs the accepted .env file for that", async () => {
  await newDoors();
  rmSync(inRoot(".env"));
  expect(await receipts("accept doors --as recorded", 2)).toContain("accepted version of .env");
  write(".env", "PIN=9137\nKEY=1\n");
  await receipts("accept doors --as recorded", 2);
  write(".env", "PIN=4821\nKEY=1\n");
  await receipts("accept doors --as recorded");
  expect(read(manifestPath)).not.toContain(getDigest("PIN=4821\n"));
  await receipts("rerun");
  write("copy", "junk\n");
  expect(await receipts("rerun", 1)).toContain("copy differs");
  write(".env", "PIN=9137\nKEY=1\n");
  expect(await receipts("rerun", 1)).toContain(".env differs");
});

test("a blank digest vouches for no public file", async () => {
  newRepository({ "a.csv": "1\n" });
  await added("size", "wc -c <a.csv");
  await receipts("accept");
  const blank = <File extends Pick<Run["materials"][number], "digest">>(file: File) => ({
    ...file,
    digest: file.digest && { ...file.digest, key: "0".repeat(32) },
  });
  await editRuns((run) => ({
    ...run,
    materials: run.materials.map(blank),
    byproducts: run.byproducts.map(blank),
  }));
  write("a.csv", "12\n");
  expect(await receipts("rerun", 1)).toMatch(/a\.csv differs.*stdout changed/s);
});

test("a blank digest vouches for no output of a run without a .env file", async () => {
  newRepository({ "a.csv": "1\n" });
  await added("size", "wc -c <a.csv");
  await receipts("accept");
  const digest = { sha256: "1".repeat(64), key: "0".repeat(32) };
  await editRuns((run) => ({
    ...run,
    byproducts: run.byproducts.map((it) => ({ name: it.name, digest, publish: "name" })),
  }));
  await receipts("rerun --all", 1);
});

test("a recording fails when the withheld output of a run with a .env file changes", async () => {
  newRepository({ ".gitignore": ".env\ncopy\n", ".env": "DAY=1\n" });
  await added("copy", "cp .env copy");
  await receipts("accept");
  await added("size", "wc -c <copy", { recorded: true });
  await receipts("accept size --publish stdout.txt");
  await receipts("rerun");
  write(".env", "DAY=22\n");
  expect(await receipts("rerun", 1)).toMatch(/bad: size.*input copy differs/s);
});
