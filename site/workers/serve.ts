import type { AnswerOf, FromWorker, Protocol, ToWorker } from "./protocol.ts";

/** Answers the page's calls. `transferred` selects the parts of an answer to move instead of copy. */
export function serve<Messages extends Protocol>(
  answer: (
    call: Messages["call"],
    onStage: (stage: Messages["stage"]) => void,
  ) => Promise<AnswerOf<Messages>>,
  transferred: (answer: AnswerOf<Messages>) => Transferable[] = () => [],
): void {
  self.addEventListener("message", ({ data: { id, call } }: MessageEvent<ToWorker<Messages>>) => {
    const send = (said: FromWorker<Messages>, transfer: Transferable[] = []) =>
      self.postMessage(said, { transfer });
    answer(call, (stage) => send({ id, tag: "stage", stage }))
      .then((given) => send({ id, tag: "answer", answer: given }, transferred(given)))
      // Send every failure: the page never sees an unhandled rejection, and would wait forever.
      .catch((problem: unknown) => {
        const message = problem instanceof Error ? problem.message : String(problem);
        send({ id, tag: "broken", message });
      });
  });
}
