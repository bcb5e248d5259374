import { describeKept } from './suite.ts';

describeKept('surface', 'commandLine', 'texts');
