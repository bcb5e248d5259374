/** The rest of the program, which the listings import. */

/** Never rejects. After an error or a timeout, `ok` is false. */
export function callService(options: { timeoutMs: number }): Promise<{ ok: boolean; body?: unknown }>;
export function render(page: string, data?: unknown): string;
