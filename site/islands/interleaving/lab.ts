import { editingWords } from "../../i18n/editing-words.ts";
import { interleaveHereWords } from "../../i18n/interleave-here-words.ts";
import { rerunWords } from "../../i18n/rerun-words.ts";
import type { EditorPanel } from "../editing/editor-panel.ts";
import { type EditorWorker, editorWorker } from "../editing/editor-worker.ts";
import { keepInAddress, shareLink } from "../editing/share-link.ts";
import { pageLanguage } from "../widget/define.ts";
import { button, buttonRow, element, fill, say } from "../widget/elements.ts";
import { failureOf, failureText, messageOf } from "../widget/failure.ts";
import { createTask, type Task } from "../widget/task.ts";
import { type Drafts, fetchDrafts, type InterleavingDemo } from "./demo.ts";
import { showStep, stepped } from "./events.ts";
import { labEditor } from "./lab-editor.ts";
import { decodeLab, encodeLab } from "./lab-fragment.ts";
import { runDrafts } from "./run-drafts.ts";
import "./scrub.ts";

const words = interleaveHereWords[pageLanguage];
const editing = editingWords[pageLanguage];
const limitMilliseconds = 60_000;

export type Lab = {
  /** Opens the sources of the demo that the chooser shows. */
  readonly openChosen: () => Promise<void>;
  /** Restores the state in the address, and runs it. */
  readonly followLink: () => Promise<void>;
};

/** The parts of the lab that exist before this module is loaded. */
type LabPage = {
  readonly host: HTMLElement;
  readonly status: HTMLElement;
  readonly demos: readonly InterleavingDemo[];
  readonly chooser: HTMLSelectElement;
};

type LabState = LabPage & {
  /** The worker that checks what the reader types. */
  readonly helper: EditorWorker;
  readonly task: Task;
  readonly fields: HTMLElement;
  readonly buttons: HTMLElement;
  readonly result: HTMLElement;
  opened?: {
    readonly demo: InterleavingDemo;
    readonly drafts: Drafts;
    readonly panel: EditorPanel<string>;
    /** The step that the schedule shows. */
    step: number;
  };
};

/** Creates the lab, in which a reader edits a scenario, runs it and steps through its schedule. */
export function mountLab(page: LabPage): Lab {
  const { host, status, chooser } = page;
  const task = createTask(words.run, (stopped) => run(lab, stopped));
  const buttons = buttonRow(
    [task.go, task.stop, button(words.reset, "reset", () => discardEdits(lab))],
    button(editing.copyLink, "copy", async () => say(status, await shareLink(await linkOf(lab)))),
  );
  const [fields, result] = [element("div", "fields"), element("div", "drawn")];
  const lab: LabState = { ...page, helper: editorWorker(), task, fields, buttons, result };
  fill(host, fields, status, result);
  host.addEventListener(stepped, (event) => {
    event.preventDefault();
    if (event instanceof CustomEvent) void keepStep(lab, Number(event.detail));
  });
  const openChosen = async (): Promise<void> => {
    // The chooser keeps showing the demo that is running.
    if (task.isRunning() && lab.opened !== undefined) chooser.value = lab.opened.demo.id;
    else await open(lab, chooser.value, new Map());
  };
  chooser.addEventListener("change", () => void openChosen());
  return { openChosen, followLink: () => followLink(lab) };
}

function discardEdits({ opened, status }: LabState): void {
  if (opened === undefined) return;
  const { drafts, panel } = opened;
  drafts.edited.clear();
  panel.refresh(drafts.deployed.keys());
  panel.showFindings({ placed: [], printed: "" });
  say(status, words.ready);
}

async function linkOf({ opened }: LabState): Promise<string | undefined> {
  if (opened === undefined) return undefined;
  return encodeLab({ demo: opened.demo.id, step: opened.step, texts: opened.drafts.edited });
}

async function keepStep(lab: LabState, step: number): Promise<void> {
  if (lab.opened !== undefined) lab.opened.step = step;
  keepInAddress(await linkOf(lab));
}

/** Opens a demo, with `texts` in the place of its published files. Returns whether it is open. */
async function open(lab: LabState, id: string, texts: ReadonlyMap<string, string>) {
  const { demos, chooser, status, fields, buttons } = lab;
  const demo = demos.find((each) => each.id === id);
  if (demo === undefined || lab.task.isRunning()) return false;
  chooser.value = id;
  say(status, words.fetching);
  try {
    const drafts = await fetchDrafts(demo);
    // The reader has chosen another demo meanwhile.
    if (chooser.value !== id) return false;
    for (const [name, text] of texts) drafts.edited.set(name, text);
    const { host, panel } = labEditor(drafts, lab.helper);
    fill(fields, host);
    await panel.open();
    lab.opened = { demo, drafts, panel, step: 0 };
  } catch (problem) {
    say(status, words.unreachable(messageOf(problem)));
    return false;
  }
  fill(lab.result);
  if (!buttons.isConnected) fields.after(buttons);
  say(status, words.ready);
  return true;
}

async function run(lab: LabState, stopped: AbortSignal): Promise<void> {
  const { opened, status, result } = lab;
  if (opened === undefined) return;
  const { demo, drafts } = opened;
  const { stage, running } = rerunWords[pageLanguage];
  const onStage = (name: string) => say(status, stage[name] ?? running);
  say(status, words.running);
  try {
    const answer = await runDrafts(demo.plan, drafts, { limitMilliseconds, stopped, onStage });
    // Loaded late: with the format's schema it is larger than all other scripts of the page.
    const { drawAnswer } = await import("./draw-answer.ts");
    await drawAnswer(answer, { words, status, result, demo, drafts });
    await keepStep(lab, 0);
  } catch (problem) {
    say(status, failureText(failureOf(problem), words));
  }
}

async function followLink(lab: LabState): Promise<void> {
  const { host, demos, status, result } = lab;
  const files = new Map(demos.map(({ id, plan }) => [id, plan.inputs.map(({ name }) => name)]));
  const decoded = await decodeLab(location.hash.slice(1), files);
  if (decoded.tag === "none") return;
  host.scrollIntoView();
  if (decoded.tag === "refused") return say(status, editing.fragment[decoded.why]);
  const { demo, step, texts } = decoded.state;
  if (!(await open(lab, demo, texts))) return;
  await lab.task.run();
  const figure = result.querySelector("figure.schedule");
  if (figure === null || step === 0) return;
  figure.dispatchEvent(new CustomEvent(showStep, { detail: step }));
  await keepStep(lab, step);
}
