/** The rest of the program, which the JavaScript listings import. */
import type { ClientBehaviour } from 'zootrope/client';

export const hosts: string;
export const path: string;
/** The preset that makes our client behave like the run's version of the Java client. */
export const javaClient: ClientBehaviour;
