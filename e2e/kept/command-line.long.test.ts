import { describeKept } from './suite.ts';

describeKept('surface', 'names', 'anchors', 'commandLine', 'texts');
