/** The rest of the program, which the listings import. */
export const url: string;
/** See `once.js`. */
export function call(options: { timeoutMs: number }): Promise<unknown>;
export function sleep(ms: number): Promise<void>;
