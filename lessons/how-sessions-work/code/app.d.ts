/** The rest of the program, which the listings import. */
export const hosts: string;
/** Sends one bill after another, until it is paused or stopped. */
export function startBilling(): void;
export function pauseBilling(): void;
export function resumeBilling(): void;
export function stopBilling(): void;
/** Creates an ephemeral znode, and sends the request again if the connection is lost. */
export function createEphemeral(path: string): Promise<void>;
/** Calls back once another session's znode has gone. */
export function whenGone(path: string, callback: () => unknown): void;
