/** One mutation: the original text, its replacement, and the whole node after the change. */
export type Mutation = {
  readonly before: string;
  readonly after: string;
  readonly text: string;
  /** The offset within the node. Defaults to 0. */
  readonly offset?: number;
};
