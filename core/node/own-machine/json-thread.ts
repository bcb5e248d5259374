/** The thread that reads users' JSON files. */
import { answerCalls } from './blocking-thread.ts';
import { readMachine } from './read-machine.ts';

answerCalls(readMachine);
