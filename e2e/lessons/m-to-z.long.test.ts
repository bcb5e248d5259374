import { describeLessons } from './describe-lessons.ts';

describeLessons((id) => id >= 'm');
