import { describe } from 'vitest';
import { needs } from '../../suite/needs.ts';
import { testSite } from '../test-site.ts';
import { findMkDocs } from './find-mkdocs.ts';

const mkdocs = findMkDocs();

describe('Material for MkDocs', needs(mkdocs), () => {
  testSite({
    folder: import.meta.dirname,
    build: `"${mkdocs.found}" build --strict`,
    output: 'site',
    sample: 2,
    placements: [
      { caption: 'At the top level', page: '/' },
      { caption: 'In a second tab', page: '/', reveal: (page) => page.getByText('Figure', { exact: true }).click() },
    ],
  });
});
