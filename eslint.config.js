/** What oxlint (.oxlintrc.json) doesn't cover: Svelte components, and the purity of core and the lessons. Neither needs types. */
import js from '@eslint/js';
import svelte from 'eslint-plugin-svelte';
import { defineConfig, globalIgnores } from 'eslint/config';
import ts from 'typescript-eslint';

/** Core and the lessons get time and chance as arguments. Each name is banned with what to do instead. */
const ambient = {
  performance: 'time comes in as an argument (nowMs)',
  setTimeout: 'a machine waits with "after"; the driver owns the clock',
  setInterval: 'a machine waits with "after"; the driver owns the clock',
  setImmediate: 'the driver owns the order of events',
  queueMicrotask: 'the driver owns the order of events',
  fetch: 'wishes go out as data; only core/node does I/O',
  process: 'only core/node knows its process',
  console: 'record it in the trace, or return it',
  crypto: 'chance comes from a seeded stream',
};
const draw = 'chance comes from a seeded stream';
const lastBit = 'engines differ in the last bit; use integers, a table, or + - * / and sqrt';
const transcendental =
  'acos acosh asin asinh atan atan2 atanh cbrt cos cosh exp expm1 hypot log log10 log1p log2 pow sin sinh tan tanh';
const locale = 'the answer depends on the machine; compare with < and >';

/** `Date.UTC(…)` and `new Date(ms).toISOString()` are calendar arithmetic: they read neither the clock nor the time zone. */
const calendar = [
  'CallExpression > MemberExpression.callee[property.name="UTC"] > .object',
  'MemberExpression[property.name="toISOString"] > NewExpression.object[arguments.length=1] > .callee',
];
const clock = 'time comes in as an argument (nowMs); only Date.UTC(…) and new Date(ms).toISOString() are allowed';

const pure = {
  'no-restricted-globals': ['error', ...Object.entries(ambient).map(([name, message]) => ({ name, message }))],
  'no-restricted-properties': [
    'error',
    { object: 'Math', property: 'random', message: draw },
    ...transcendental.split(' ').map((property) => ({ object: 'Math', property, message: lastBit })),
    { property: 'localeCompare', message: locale },
    { property: 'toLocaleString', message: locale },
  ],
  'no-restricted-syntax': [
    'error',
    { selector: 'BinaryExpression[operator="**"]:not([left.type="Literal"][right.type="Literal"])', message: lastBit },
    { selector: `Identifier[name="Date"]:not(${calendar.join(', ')})`, message: clock },
    { selector: 'MemberExpression[object.name="globalThis"]', message: 'nothing ambient in core' },
  ],
};

export default defineConfig(
  globalIgnores(['dist/', 'test-results/', 'playwright-report/', '.cache/', '.svelte-check/', '**/fixtures/']),
  globalIgnores(['core/node/', 'core/guest/', 'core/embedding/stepper/', 'e2e/', '**/*.test.ts', '**/*.js']),
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  { files: ['core/**/*.ts', 'lessons/**/*.ts'], languageOptions: { parser: ts.parser }, rules: pure },
  {
    files: ['**/*.svelte'],
    extends: [js.configs.recommended, ts.configs.strict],
    rules: {
      // TypeScript knows every name already.
      'no-undef': 'off',
      // As in .oxlintrc.json.
      eqeqeq: 'error',
      '@typescript-eslint/consistent-type-imports': ['error', { disallowTypeAnnotations: false }],
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', ignoreRestSiblings: true }],
      '@typescript-eslint/no-non-null-assertion': 'off',
    },
  },
  {
    files: ['**/*.svelte', '**/*.svelte.ts'],
    extends: [svelte.configs.recommended],
    languageOptions: { parserOptions: { parser: ts.parser, extraFileExtensions: ['.svelte'] } },
  },
);
