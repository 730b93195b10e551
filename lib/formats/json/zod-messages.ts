import { config } from "zod/mini";
import english from "zod/v4/locales/en.js";

// zod/mini ships without error messages. Import this file beside any schema that validates user input.
config(english());
