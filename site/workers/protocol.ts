/** The message types of a worker: its calls, the response for each call's tag, and its progress reports. */
export type WorkerProtocol = {
  readonly call: { readonly tag: string };
  readonly answers: object;
  readonly stage: unknown;
};

export type WorkerCall<Messages extends WorkerProtocol, Tag> = Extract<
  Messages["call"],
  { readonly tag: Tag }
>;

export type WorkerResponse<Messages extends WorkerProtocol> =
  Messages["answers"][keyof Messages["answers"]];

export type RequestMessage<Messages extends WorkerProtocol> = {
  readonly id: number;
  readonly call: Messages["call"];
};

/** A worker's message about the call `id`: any number of stages, then a response or a failure. */
export type ResponseMessage<
  Messages extends WorkerProtocol,
  Tag extends keyof Messages["answers"] = keyof Messages["answers"],
> = { readonly id: number } & (
  | { readonly tag: "stage"; readonly stage: Messages["stage"] }
  | { readonly tag: "answer"; readonly answer: Messages["answers"][Tag] }
  | { readonly tag: "broken"; readonly message: string }
);
