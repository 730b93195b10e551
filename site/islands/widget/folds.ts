/** Opens the folds around an element. A share link needs this, because its fragment is not the id of an element. */
export function openFolds(target: Element): void {
  const findClosedFold = () => target.closest<HTMLDetailsElement>(".fold:not([open])");
  for (let fold = findClosedFold(); fold; fold = findClosedFold()) fold.open = true;
}
