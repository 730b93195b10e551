// Opens the folds around the target of a link. Only recent browsers do this by themselves.

revealTarget();
addEventListener("hashchange", revealTarget);

function revealTarget(): void {
  const target = document.querySelector(":target");
  const findClosedFold = () => target?.closest<HTMLDetailsElement>(".fold:not([open])");
  for (let fold = findClosedFold(); fold; fold = findClosedFold()) {
    fold.open = true;
    target?.scrollIntoView();
  }
}
