/** The thread that reads users' JSON files. */
import { answerCalls } from '../wire/blocking-thread.ts';
import { type LoadRequest, readMachine } from './read-machine.ts';

answerCalls((request) => readMachine(JSON.parse(request) as LoadRequest));
