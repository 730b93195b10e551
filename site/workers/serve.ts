import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import type {
  RequestMessage,
  ResponseMessage,
  WorkerProtocol,
  WorkerResponse,
} from "./protocol.ts";

/** Handles the page's calls. `getTransferables` selects the parts of a response to transfer instead of copy. */
export function serveCalls<Messages extends WorkerProtocol>(
  handleCall: (
    call: Messages["call"],
    onStage: (stage: Messages["stage"]) => void,
  ) => Promise<WorkerResponse<Messages>>,
  getTransferables: (response: WorkerResponse<Messages>) => Transferable[] = () => [],
): void {
  self.addEventListener(
    "message",
    ({ data: { id, call } }: MessageEvent<RequestMessage<Messages>>) => {
      const send = (outgoing: ResponseMessage<Messages>, transfer: Transferable[] = []) =>
        self.postMessage(outgoing, { transfer });
      handleCall(call, (stage) => send({ id, tag: "stage", stage }))
        .then((response) => send({ id, tag: "response", response }, getTransferables(response)))
        // Report every failure to the page, which cannot see a worker's unhandled rejection and would otherwise wait
        // forever.
        .catch((error: unknown) => {
          send({ id, tag: "broken", message: getErrorMessage(error) });
        });
    },
  );
}
