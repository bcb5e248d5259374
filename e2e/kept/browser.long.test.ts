import { describe } from 'vitest';
import { findHeadlessChromium } from '../servers/find-browsers.ts';
import { quietChromium } from '../servers/quiet-chromium.ts';
import { tryLaunch } from '../servers/try-launch.ts';
import { needs } from '../suite/needs.ts';
import { describeKept } from './suite.ts';

const { found, missing } = findHeadlessChromium();
const browser = found
  ? await tryLaunch('chromium', { executablePath: found.executablePath, args: [...quietChromium] })
  : { missing };

describe('in Chromium', needs(browser), () => describeKept('browser'));
