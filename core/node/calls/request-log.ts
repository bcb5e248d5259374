/** The requests that a test can read. They stay out of traces, since headers and bodies may have credentials. */
import { ownRequestsOf } from '../../analysis/facts/requests.ts';
import type { CallsRun } from '../../authoring/language/own-code/calls-run.ts';

/** A request, as the functions `answer` and `chunks` get it. */
export interface ServiceRequest {
  /** The HTTP method. */
  readonly method: string;
  /** The path and query, such as `/orders?page=2`. */
  readonly url: string;
  /** The headers, with names in lower case. In virtual time, those that `fetch` adds by itself are missing. */
  readonly headers: Readonly<Record<string, string | undefined>>;
  /**
   * The body, decoded as UTF-8, or an empty string. A service keeps 16 MB of bodies in all, and reading one that didn't fit
   * throws a `RangeError`.
   */
  readonly body: string;
}

/** A request as `requests()` lists it: a {@link ServiceRequest}, with what has become of it so far. */
export interface ListedRequest extends ServiceRequest {
  /** When it was sent, in milliseconds since your code's first request. */
  readonly sentMs: number;
  /** When its response ended or its connection closed, on the same clock. It is undefined while the request is open. */
  readonly endedMs: number | undefined;
  /** The HTTP status that your code got. It is undefined if no response has begun to arrive. */
  readonly status: number | undefined;
}

/** The method that lists a service's requests. Both a running service and a verdict on an HTTP client have it. */
export interface RequestList {
  /** Lists the requests that reached the service, in the order sent, without those that were dropped or refused during a kill. */
  requests(): ListedRequest[];
}

/** @returns a request's target without its query, and without the user and password that a proxy's client may put in it. */
export function pathOf(target: string): string {
  return target.split('?')[0]!.replace(/^([a-z]+:\/\/)[^/]*@/i, '$1');
}

/** A service may get thousands of large uploads. */
const keptBodiesMb = 16;

export class RequestLog {
  readonly #requests = new Map<string, ServiceRequest>();
  readonly #answers = new Map<string, Pick<ListedRequest, 'status'>>();
  #spareBytes = keptBodiesMb * 2 ** 20;

  /** @returns whether there is room for this much more of a body. */
  reserve(bytes: number): boolean {
    if (bytes > this.#spareBytes) return false;
    this.#spareBytes -= bytes;
    return true;
  }

  add(id: string, request: ServiceRequest, answer: Pick<ListedRequest, 'status'>): void {
    this.#requests.set(id, request);
    this.#answers.set(id, answer);
  }

  get(id: string): ServiceRequest | undefined {
    return this.#requests.get(id);
  }

  /** Whether two requests have the same method, URL and body. A body that wasn't kept equals no other. */
  areAlike(firstId: string, secondId: string): boolean {
    const [first, second] = [firstId, secondId].map((id) => this.#requests.get(id));
    const hasBody = (request: ServiceRequest): boolean => Object.keys(request).includes('body');
    if (!first || !second || !hasBody(first) || !hasBody(second)) return false;
    return first.method === second.method && first.url === second.url && first.body === second.body;
  }

  /** @returns the requests that have reached the service in this run. */
  list(run: CallsRun): ListedRequest[] {
    const all = [...ownRequestsOf(run.end()).values()];
    const sinceFirst = (atMs: number): number => Math.round(atMs - all[0]!.sent.atMs);
    return all.flatMap(({ id, sent, ended }) => {
      const request = this.#requests.get(id);
      if (!request || run.lostRequests.has(id)) return [];
      // Spreading the request would lose the getter of a body that wasn't kept.
      const copy = Object.defineProperties({}, Object.getOwnPropertyDescriptors(request)) as ServiceRequest;
      const { status } = this.#answers.get(id)!;
      return Object.assign(copy, { sentMs: sinceFirst(sent.atMs), endedMs: ended && sinceFirst(ended.atMs), status });
    });
  }
}

/** Reading its body throws, since an empty or shortened one could make an assertion pass. */
export function withoutBody({ method, url, headers }: ServiceRequest): ServiceRequest {
  const get = (): never => {
    throw new RangeError(`the service keeps only ${keptBodiesMb} MB of bodies; read this one in an answer function`);
  };
  return Object.defineProperty({ method, url, headers }, 'body', { get }) as ServiceRequest;
}
