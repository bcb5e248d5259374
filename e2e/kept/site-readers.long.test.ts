import { entriesOf } from './entries.ts';
import { inProcess } from './in-process.ts';
import type { Probe } from './probe.ts';
import type { Project } from './project.ts';
import type { Release } from './release.ts';
import { readingOf } from './site-readers.ts';
import { describeKept } from './suite.ts';

const readings = entriesOf('browser').flatMap((entry) => readingOf(entry) ?? []);

function probesOf(release: Release, project: Project): Probe[] {
  const own = readings.filter((reading) => reading.release === release);
  return own.map(({ name, read }) => [name, () => read(inProcess(project))]);
}

describeKept(readings, { probesFor: () => probesOf });
