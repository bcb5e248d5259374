/** Reads the response of any HTTP client, whether it was returned or is attached to an error. */

interface AnyResponse {
  status?: unknown;
  statusCode?: unknown;
  headers?: Partial<Pick<Headers, 'get'>> & { 'retry-after'?: string | string[] };
  body?: unknown;
  /** The body, in axios. */
  data?: unknown;
}

/** Most clients attach it as `response`, and the AWS SDK as `$response`. Others copy its fields to the error. */
export function responseOf(answer: unknown): AnyResponse {
  const own = Object(answer) as AnyResponse & { response?: AnyResponse; $response?: AnyResponse };
  return [own.response, own.$response].find((attached) => attached && statusIn(attached)) ?? own;
}

export function statusOf(answer: unknown): number | undefined {
  return statusIn(responseOf(answer));
}

/** Whether it is `Response.error()`, which stands for a network error. An opaque response has status 0 too, but is none. */
export function isErrorResponse(answer: unknown): boolean {
  return Object.prototype.toString.call(answer) === '[object Response]' && (answer as Response).type === 'error';
}

function statusIn({ status, statusCode }: AnyResponse): number | undefined {
  return [status, statusCode]
    .map((code) => (typeof code === 'string' ? Number(code) : code))
    .find((code): code is number => typeof code === 'number' && code > 0);
}
