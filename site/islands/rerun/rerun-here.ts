import { rerunWords } from "../../i18n/rerun-words.ts";
import { defineWidget, pageLanguage } from "../widget/define.ts";
import { buttonRow, fill, line, say, statusArea, verdictLine } from "../widget/elements.ts";
import { createTask } from "../widget/task.ts";
import { rerun } from "./rerun.ts";
import { resultLines } from "./rerun-lines.ts";
import type { RerunPlan } from "./rerun-plan.ts";

const words = rerunWords[pageLanguage];
const limitMilliseconds = 60_000;

/** `<rerun-here data-plan="…">` repeats a run in this browser and compares the result with the published bytes. */
defineWidget("rerun-here", (host) => {
  const plan: RerunPlan = JSON.parse(host.dataset["plan"] ?? "");
  const status = statusArea();
  const onStage = (stage: string) => say(status, words.stage[stage] ?? words.running);
  const { go, stop } = createTask(words.run, async (stopped) => {
    const result = await rerun(plan, { limitMilliseconds, onStage, stopped });
    const lines = resultLines(plan, result).map(({ verdict, content }) =>
      verdict === undefined ? line(content) : verdictLine(verdict, words[verdict], content),
    );
    go.textContent = words.again;
    fill(status, lines);
  });
  fill(host, buttonRow(go, stop), status);
});
