import type { RunGrade } from './fifty-runs.ts';

/** The mark that colours a run by how it has ended. */
export const gradeMarks: Readonly<Record<RunGrade, string>> = { well: 'holds', late: 'waits', harm: 'harm' };
