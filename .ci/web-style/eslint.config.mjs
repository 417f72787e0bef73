// ESLint stays at version 9 while CI runs on Debian 12, whose Node is 18.
import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {
    rules: {
      eqeqeq: 'error',
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-shadow': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
    },
  },
  { ignores: ['.ci/**'], languageOptions: { globals: globals.browser } },
  { files: ['.ci/**/*.mjs'], languageOptions: { globals: globals.nodeBuiltin } },
];
