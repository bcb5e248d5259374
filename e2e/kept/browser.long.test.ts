import { describeKept } from './suite.ts';

describeKept('browser');
