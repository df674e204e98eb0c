// ESLint's recommended rules. tests/lint installs the packages and runs it.
import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { languageOptions: { globals: globals.browser } },
  { files: ["tests/**", "apps/**"], languageOptions: { globals: globals.node } },
];
