import { databaseFiles } from "receipts:database-files";
import { scriptBudgets } from "@receipts/formats/site/script-budgets.ts";
import { rerunMessages } from "../../i18n/en/rerun.ts";
import { formatMegabytes, getDownloadSize } from "../database/files.ts";
import { defineWidget, pageLanguage } from "../widget/define.ts";
import {
  buttonRow,
  createStatusArea,
  line,
  setContent,
  showStatus,
  verdictLine,
} from "../widget/elements.ts";
import { createTask } from "../widget/task.ts";
import { rerun } from "./rerun.ts";
import type { RerunPlan } from "./rerun-plan.ts";
import { describeRerunResult } from "./result-lines.ts";

const messages = rerunMessages[pageLanguage];
/** A rerun that takes longer is stopped, with a message. */
const limitMilliseconds = 60_000;

/** `<rerun-here data-plan="…">` repeats a run in this browser and compares the result with the published bytes. */
defineWidget("rerun-here", (host) => {
  const plan: RerunPlan = JSON.parse(host.dataset["plan"] ?? "");
  const status = createStatusArea();
  const onStage = (stage: string) => showStatus(status, messages.stage[stage] ?? messages.running);
  const startLabel =
    plan.worker === "ledger"
      ? messages.runWithDatabase(formatMegabytes(getDownloadSize(databaseFiles)))
      : messages.runWithSolver(scriptBudgets.solver / 1000);
  const { startButton, stopButton } = createTask(startLabel, async (signal) => {
    const result = await rerun(plan, { limitMilliseconds, onStage, signal });
    const lines = describeRerunResult(plan, result).map(({ verdict, label, content }) =>
      verdict === undefined
        ? line(content)
        : verdictLine(verdict, label ?? messages[verdict], content),
    );
    startButton.textContent = messages.runAgain;
    setContent(status, lines);
  });
  setContent(host, buttonRow(startButton, stopButton), status);
});
