import { expect, test } from 'vitest';
import { usesDesignGlobals } from './uses-design-globals.ts';

test.each([
  [true, `export const a = participant('A');`],
  [true, `import fs from 'node:fs'; const a = store("A", {;`],
  [true, `import { participant } from 'zootrope/design'; participant('A');`],
  [true, `const { participant } = require('zootrope'); participant('A');`],
  [true, `at(0, names.map(participant), go); at(later, a, go);`],
  [false, `import { store } from './db.ts'; store('orders');`],
  [false, `function participant(name: string) {} participant('A');`],
  [false, `// participant('A')\nlist.at(0); db?.store('x'); const text = "store('x')";`],
  [false, `export default { actions: { store(context) {} } };`],
])('%s: %s', (isDesign, source) => {
  expect(usesDesignGlobals(source)).toBe(isDesign);
});
