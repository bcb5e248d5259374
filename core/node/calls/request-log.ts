/** The requests that a test can read. They stay out of traces, since headers and bodies may have credentials. */

export interface ServiceRequest {
  readonly method: string;
  /** The path and query, such as `/orders?page=2`. */
  readonly url: string;
  /** Names are in lower case. */
  readonly headers: Readonly<Record<string, string | undefined>>;
  /** Decoded as UTF-8; empty if there is none. */
  readonly body: string;
}

/** `TestService` and `CallsResult` don't require it, so that a program's own implementations of those still compile. */
export interface RequestList {
  /** The requests that reached the service, in the order sent. Those that were dropped, or refused during a kill, are left out. */
  requests(): ServiceRequest[];
}

/** A service may get thousands of large uploads. */
const keptBodiesMb = 16;

export class RequestLog {
  readonly #requests = new Map<string, ServiceRequest>();
  #spareBytes = keptBodiesMb * 2 ** 20;

  /** @returns whether there is room for this much more of a body. */
  reserve(bytes: number): boolean {
    if (bytes > this.#spareBytes) return false;
    this.#spareBytes -= bytes;
    return true;
  }

  add(id: string, request: ServiceRequest): void {
    this.#requests.set(id, request);
  }

  /** @param lost the ids of the requests to leave out. */
  list(lost: ReadonlySet<string>): ServiceRequest[] {
    return [...this.#requests].flatMap(([id, request]) => (lost.has(id) ? [] : request));
  }
}

/** Reading its body throws, since an empty or shortened one could make an assertion pass. */
export function withoutBody({ method, url, headers }: ServiceRequest): ServiceRequest {
  const get = (): never => {
    throw new RangeError(`the service keeps only ${keptBodiesMb} MB of bodies; read this one in an answer function`);
  };
  return Object.defineProperty({ method, url, headers }, 'body', { get }) as ServiceRequest;
}
