import { findPythonWith } from '../servers/find-program.ts';
import type { Finding } from '../servers/finding.ts';

/** A Python that has kazoo. */
export interface KazooPython {
  python: string;
  version: string;
}

export function findKazooPython(): Finding<KazooPython> {
  return findPythonWith(
    'kazoo.version',
    'python3-kazoo',
    'pip install kazoo==2.8.0, in an active Python 3 virtual environment',
  );
}
