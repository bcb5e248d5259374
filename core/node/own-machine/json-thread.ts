/** The thread that reads users' JSON files. */
import { answerCalls } from './blocking-thread.ts';
import { type LoadRequest, readMachine } from './read-machine.ts';

answerCalls((request) => readMachine(JSON.parse(request) as LoadRequest));
