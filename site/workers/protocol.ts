/** The message types of a worker: its calls, the response for each call's tag, and its progress reports. */
export type WorkerProtocol = {
  readonly call: { readonly tag: string };
  readonly responses: object;
  readonly stage: unknown;
};

export type WorkerCall<Messages extends WorkerProtocol, Tag> = Extract<
  Messages["call"],
  { readonly tag: Tag }
>;

export type WorkerResponse<Messages extends WorkerProtocol> =
  Messages["responses"][keyof Messages["responses"]];

export type RequestMessage<Messages extends WorkerProtocol> = {
  readonly id: number;
  readonly call: Messages["call"];
};

/**
 * A message that a worker sends about the call with this `id`. It sends any number of progress stages, followed by
 * either a response or an error ("broken").
 */
export type ResponseMessage<
  Messages extends WorkerProtocol,
  Tag extends keyof Messages["responses"] = keyof Messages["responses"],
> = { readonly id: number } & (
  | { readonly tag: "stage"; readonly stage: Messages["stage"] }
  | { readonly tag: "response"; readonly response: Messages["responses"][Tag] }
  | { readonly tag: "broken"; readonly message: string }
);
