/**
 * A tree traversal that cannot overflow the stack. Instead of recursing, it yields the traversal of each child to
 * `runWalk`.
 */
export interface Walk extends Generator<Walk, void, void> {}

/** Runs a walk. Each walk that it yields runs to completion before its parent resumes. */
export function runWalk(root: Walk): void {
  const stack: Walk[] = [root];
  for (let top = stack.at(-1); top !== undefined; top = stack.at(-1)) {
    const step = top.next();
    if (step.done === true) stack.pop();
    else stack.push(step.value);
  }
}
