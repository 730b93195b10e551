import { testExpectNoRace } from "./in-process.ts";

testExpectNoRace("postgres.js", "postgres-js/shop.mjs");
