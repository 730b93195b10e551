/** The message types of a worker: its calls, the answer for each call's tag, and its progress reports. */
export type Protocol = {
  readonly call: { readonly tag: string };
  readonly answers: object;
  readonly stage: unknown;
};

export type CallOf<Messages extends Protocol, Tag> = Extract<
  Messages["call"],
  { readonly tag: Tag }
>;

export type AnswerOf<Messages extends Protocol> = Messages["answers"][keyof Messages["answers"]];

export type ToWorker<Messages extends Protocol> = {
  readonly id: number;
  readonly call: Messages["call"];
};

/** A worker's message about the call `id`: any number of stages, then an answer or a failure. */
export type FromWorker<
  Messages extends Protocol,
  Tag extends keyof Messages["answers"] = keyof Messages["answers"],
> = { readonly id: number } & (
  | { readonly tag: "stage"; readonly stage: Messages["stage"] }
  | { readonly tag: "answer"; readonly answer: Messages["answers"][Tag] }
  | { readonly tag: "broken"; readonly message: string }
);
