import Figure from "./figure.astro";
import Picture from "./picture.astro";
import Receipt from "./receipt.astro";
import Table from "./table.astro";

export { Figure, Picture, Receipt, Table };
