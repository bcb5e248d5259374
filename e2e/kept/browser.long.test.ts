import { isDeepStrictEqual } from 'node:util';
import { describe } from 'vitest';
import { findHeadlessChromium } from '../servers/find-browsers.ts';
import { quietChromium } from '../servers/quiet-chromium.ts';
import { tryLaunch } from '../servers/try-launch.ts';
import { needs } from '../suite/needs.ts';
import { entriesOf, oneOfEachKind, type Entry } from './entries.ts';
import { readingOf } from './site-readers.ts';
import { describeKept } from './suite.ts';

const { found, missing } = findHeadlessChromium();
const browser = found
  ? await tryLaunch('chromium', { executablePath: found.executablePath, args: [...quietChromium] })
  : { missing };

/** Whether site-readers.long.test.ts compares all that the release recorded. */
const needsNoPage = (entry: Entry): boolean => isDeepStrictEqual(readingOf(entry)?.seen, entry.seen);

const entries = entriesOf('browser');
const inCi = oneOfEachKind(entries);
const opened = entries.filter((entry) => inCi.includes(entry) || !needsNoPage(entry));

describe('in Chromium', needs(browser), () => describeKept(opened, { inCi }));
