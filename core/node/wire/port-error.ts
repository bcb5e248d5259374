/** Listening on a port failed; `code` is the system's error code. */
export class PortError extends Error {
  override name = 'PortError';
  readonly port: number;
  readonly code: string;

  constructor(port: number, code: string) {
    super(`cannot listen on port ${port}: ${code}`);
    this.port = port;
    this.code = code;
  }
}
