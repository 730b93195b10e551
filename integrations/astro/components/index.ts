import Figure from "./figure.astro";
import Picture from "./picture.astro";
import Receipt from "./receipt.astro";
import RunIndex from "./run-index.astro";
import RunPage from "./run-page.astro";
import Table from "./table.astro";

export { Figure, Picture, Receipt, RunIndex, RunPage, Table };
