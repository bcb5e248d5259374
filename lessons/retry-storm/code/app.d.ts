/** The rest of the program, which the listings import. */

export const MODEL_URL: string;
/** Rejects if the model has refused the call. */
export function readAnswer(response: Response): Promise<string>;
/** Rejects as soon as the signal aborts. */
export function sleep(ms: number, signal?: AbortSignal): Promise<void>;
export const framework: { run(question: string, signal?: AbortSignal): Promise<string> };
export const library: { complete(question: string, signal?: AbortSignal): Promise<string> };
/** All of the library's calls share it. */
export const budget: { earn(credits: number): void; spendOrThrow(credits: number): void };
/** The calls that wait for the model's worker. */
export const queue: unknown[];
