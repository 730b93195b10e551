import { hash } from "node:crypto";
import { fixtureText } from "./fixture-files.ts";

/** A change to a published page. If `named` is set, the audit must report one problem, which has that text. */
type Forgery = readonly [kind: string, page: string, from: string, to: string, named?: string];

/** The facts about a release's `receipts/project/` and its published copy. */
export type StoredProject = {
  readonly release: string;
  /** The variables that its runs read. */
  readonly env?: NodeJS.ProcessEnv;
  /** The commands that must pass and keep its files. Defaults to `status`, `rerun` and `accept`. */
  readonly commands?: readonly string[];
  /** The outputs that the stored project lacks in their places, and that those commands therefore add. */
  readonly addedOutputs?: readonly string[];
  /** Text that no published file may have. */
  readonly secrets?: readonly string[];
  /** Whether `audit --rerun` needs `--allow-partial`, because an input is not published. */
  readonly isPartial?: boolean;
  /** A part of the report of that audit. A release that stored no published copy has none. */
  readonly report?: Readonly<Record<string, unknown>>;
  readonly forgeries?: readonly Forgery[];
};

const post = (name: string) => `posts/${name}/index.html`;

/** The projects of all releases but 0.2.0, whose fixtures have another layout. The oldest comes first. */
export const storedProjects: readonly StoredProject[] = [
  {
    release: "0.3.0",
    commands: ["rerun --twice", "accept"],
    addedOutputs: ["clean.csv", "total.json"],
    secrets: addDigests(readProjectFiles("0.3.0", "bonuses.csv")),
    isPartial: true,
    report: { runs: 3, reran: 2 },
  },
  {
    release: "0.4.0",
    commands: ["rerun --twice", "accept"],
    addedOutputs: ["headcount.txt", "interim.csv"],
    secrets: addDigests([
      ...readProjectFiles("0.4.0", "staff.csv", "sealed.txt"),
      // The output interim.csv.
      "Ann Rao,5200\nBo Lind,4800\n",
    ]),
    isPartial: true,
    report: { runs: 5, reran: 3 },
  },
  {
    release: "0.5.0",
    env: { REGION: "northern-lake-district" },
    addedOutputs: ["docs/ignored.txt"],
    // The withheld streams each hold one line of staff.csv.
    secrets: addDigests(
      readProjectFiles("0.5.0", "staff.csv", "drafts/plan.txt", "donors.csv").flatMap((text) => [
        text,
        ...text.split(/(?<=\n)/),
      ]),
    ),
    isPartial: true,
    report: { runs: 5, reran: 2 },
  },
  {
    release: "0.6.0",
    secrets: addDigests(readProjectFiles("0.6.0", "private/pay.csv")),
    isPartial: true,
    report: { figures: 11, runs: 3, reran: 2 },
    forgeries: [["figure", "rides/index.html", ">1,975,307<", ">1,975,308<", "1,975,308"]],
  },
  {
    release: "0.7.0",
    secrets: ["Ann Rao", "Bo Lind", "Cy Moss", "shows a draft"],
    report: { figures: 18, runs: 9, reran: 2 },
    forgeries: [
      ["listing", post("others"), ">console<", ">context<", "old/padded"],
      ["transcript", post("others"), ">59</samp>", ">58</samp>", "laps"],
      ["table", post("others"), ">1250</td>", ">1251</td>", "rides/data"],
      ["marker", post("rides"), ">2000<", ">2001<", "rides/total"],
    ],
  },
  {
    release: "0.8.0",
    secrets: ["Ann Rao"],
    report: { figures: 18, runs: 4, reran: 1, recorded: 3 },
    forgeries: [
      ["figure from a CSV input", post("components"), ">7,440.5<", ">7,440.6<", "towns"],
      ["scaled figure", post("components"), ">237 ms<", ">238 ms<", "towns"],
      ["table with a scaled column", post("components"), ">62.5</td>", ">62.6</td>", "towns"],
      ["chart's table of printed CSV", post("components"), ">9708</td>", ">9709</td>", "towns"],
      ["listing of an input", post("components"), "> 10,31,25<", "> 10,31,26<", "towns"],
      ["listing of an output", post("components"), "> 4711<", "> 4712<", "towns"],
      ["transcript", post("components"), "0.118}</samp>", "0.119}</samp>", "towns"],
      ["table marker in MDX", post("components"), "<td>Brig</td>", "<td>Bern</td>", "towns"],
      ["marker with CSV options", post("markers"), ">12400<", ">12401<", "towns"],
      ["marker of stderr", post("markers"), ">0.118<", ">0.119<", "towns"],
      ["marker with a shortened file name", post("markers"), ">0.237<", ">0.238<", "towns"],
      ["table marker of printed CSV", post("markers"), ">542</td>", ">543</td>", "towns"],
    ],
  },
  {
    release: "0.9.0",
    addedOutputs: ["src/posts/notebook.md"],
    report: { figures: 5, runs: 5, reproduced: 2, recorded: 3 },
    forgeries: [
      ["recorded figure", post("components"), ">61.5<", ">61.6<", "laps/time"],
      ["table with one format", post("components"), ">1.25<", ">1.26<", "sorts"],
      ["chart's table with one format", post("components"), ">1.255<", ">1.256<", "sorts"],
    ],
  },
  {
    release: "0.10.0",
    report: {
      figures: 12,
      reproduced: 1,
      recorded: 1,
      commit: { sha: "eae817bb8c0dfc72137db29d18f71d5108b0dc02", clean: true },
    },
    forgeries: [
      ["figure of a selected record", post("trees"), ">717<", ">718<"],
      ["name in an object's table", post("trees"), ">spring<", ">summer<"],
      ["value in an object's table", post("trees"), ">41</td>", ">42</td>"],
      ["name in the table of an object's chart", post("trees"), ">north</th>", ">upper</th>"],
    ],
  },
  {
    release: "0.11.0",
    report: { figures: 20, reproduced: 4, recorded: 1 },
    forgeries: [
      ["figure", post("bees"), ">523<", ">524<"],
      ["block's code", post("bees"), ">742<", ">743<"],
      ["block's output", post("bees"), "seconds 64", "seconds 46"],
    ],
  },
  {
    release: "0.12.0",
    isPartial: true,
    report: { figures: 21, reproduced: 3, recorded: 2 },
    forgeries: [
      ["notebook's inline value", post("birds"), ">9,451<", ">9,452<"],
      ["notebook's formula", post("birds"), "{617}", "{618}"],
      ["notebook's table", post("eggs"), ">523<", ">524<"],
      ["notebook's code", post("nests"), ">742<", ">743<"],
      ["notebook's output", post("rings"), "worn 64", "worn 46"],
    ],
  },
  {
    release: "0.13.0",
    report: { figures: 13, reproduced: 4 },
    forgeries: [
      ["value", post("shop"), ">12.50<", ">12.60<"],
      ["table", post("shop"), ">581<", ">582<"],
      ["declared separator", post("shop"), "&quot;;&quot;", "&quot;,&quot;"],
      ["folded code", post("shop"), "600<", "601<"],
    ],
  },
  {
    release: "0.14.0",
    isPartial: true,
    report: { figures: 11, reproduced: 2 },
    forgeries: [["corrected figure", post("honey"), ">446<", ">447<"]],
  },
  {
    release: "0.15.0",
    isPartial: true,
    report: { figures: 17, reproduced: 1, recorded: 1 },
    forgeries: [
      ["psql notebook's inline value", post("ferries"), ">660<", ">661<"],
      ["psql notebook's output", post("ferries"), "loud 6693", "loud 6694"],
      ["psql notebook's cell", post("ferries"), "693<", "694<"],
    ],
  },
  { release: "0.16.0", commands: ["rerun --all", "accept"] },
  {
    release: "0.18.0",
    commands: ["rerun --all", "accept --all"],
    addedOutputs: ["legal.csv"],
    secrets: ["p12@example.com", "p39@example.com"],
    isPartial: true,
    report: { figures: 1 },
    forgeries: [["figure", "index.html", ">10<", ">11<"]],
  },
  {
    release: "0.19.0",
    commands: ["rerun door", "rerun pay", "accept door pay towns guests"],
    addedOutputs: ["link.txt"],
  },
];

/** Lists the files that have one of a release's secrets. */
export function listLeaks(
  release: string,
  files: Readonly<Record<string, string>>,
): readonly string[] {
  const { secrets = [] } = getStoredProject(release);
  return Object.entries(files)
    .filter(([, text]) => secrets.some((secret) => text.includes(secret)))
    .map(([name]) => name);
}

export function getStoredProject(release: string): StoredProject {
  const stored = storedProjects.find((each) => each.release === release);
  if (stored === undefined) throw new Error(`storedProjects lacks release ${release}`);
  return stored;
}

function readProjectFiles(release: string, ...names: readonly string[]): readonly string[] {
  return names.map((name) => fixtureText(`${release}/receipts/project/${name}`));
}

/** Adds the digests, because a digest discloses a file whose content can be guessed. */
function addDigests(texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) => [text.trimEnd(), hash("sha256", text)]);
}
