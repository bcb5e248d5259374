import { describeKept } from './suite.ts';

describeKept('programs', 'tries');
