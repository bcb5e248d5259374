/** Copies a request's options, since the caller may change them for its next request while this one waits to be repeated. */

/** Where fetch, axios, got, ky and undici take a request's content. Other options, such as agents, have to stay the same objects. */
const contentOptions = ['body', 'data', 'form', 'headers', 'json', 'params', 'query', 'searchParams'];

export class RequestCopier {
  /** Whether any content so far can be read only once. */
  hasStream = false;
  readonly #copies = new Map<object, object>();

  /** @param input a URL, a Request, or options that include the URL. */
  input(input: unknown): unknown {
    if (input instanceof URL) return new URL(input);
    if (isPlain(input)) return this.options(input);
    // A Request of node-fetch has a Node stream, which stalls if it is cloned and only one copy is read.
    const { body } = Object(input) as { body?: object };
    this.hasStream ||= !!body && isStream(body) && !isRequest(input);
    return input;
  }

  options<Options extends object>(options: Options | undefined): Options {
    const copy: Record<string, unknown> = { ...options };
    // This includes inherited fields, since a Request can serve as the options of another.
    for (const name in options)
      copy[name] = contentOptions.includes(name)
        ? this.content(options[name as keyof Options])
        : options[name as keyof Options];
    return copy as Options;
  }

  /** Limitation: an instance of the caller's own class isn't copied. */
  content(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    if (isStream(value)) {
      this.hasStream = true;
      return value;
    }
    if (!Array.isArray(value) && !isPlain(value)) return copyOfBuiltIn(value);
    if (this.#copies.has(value)) return this.#copies.get(value);
    const copy = Array.isArray(value) ? [...(value as unknown[])] : { ...value };
    this.#copies.set(value, copy);
    for (const [name, field] of Object.entries(copy)) Reflect.set(copy, name, this.content(field));
    return copy;
  }
}

/** Also true for a Request of the undici package. */
export function isRequest(input: unknown): input is Request {
  const { body, clone } = Object(input) as { body?: unknown; clone?: unknown };
  return input instanceof Request || (typeof clone === 'function' && body instanceof ReadableStream);
}

export function isPlain(value: unknown): value is object {
  return (
    typeof value === 'object' &&
    value !== null &&
    [null, Object.prototype].includes(Object.getPrototypeOf(value) as object | null)
  );
}

function isStream(value: object): boolean {
  return ['getReader', 'pipe', 'next', Symbol.asyncIterator].some(
    (name) => typeof Reflect.get(value, name) === 'function',
  );
}

function copyOfBuiltIn(value: object): object {
  if (value instanceof Date) return new Date(value);
  if (value instanceof URLSearchParams) return new URLSearchParams(value);
  if (value instanceof Headers) return new Headers(value);
  // This keeps a Buffer a Buffer, whose own `slice` doesn't copy.
  if (value instanceof Uint8Array) return Uint8Array.prototype.slice.call(value);
  if (value instanceof ArrayBuffer || ArrayBuffer.isView(value)) return structuredClone(value);
  if (!(value instanceof FormData)) return value;
  const form = new FormData();
  for (const [name, field] of value) form.append(name, field);
  return form;
}
