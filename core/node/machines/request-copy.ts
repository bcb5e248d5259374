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
    return isPlain(input) ? this.options(input) : input;
  }

  options<Options extends object>(options: Options | undefined): Options {
    const entries = Object.entries({ ...options }).map(([name, value]) => [
      name,
      contentOptions.includes(name) ? this.#content(value) : value,
    ]);
    return Object.fromEntries(entries) as Options;
  }

  /** Limitation: an instance of the caller's own class isn't copied. */
  #content(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    if (isStream(value)) {
      this.hasStream = true;
      return value;
    }
    if (!Array.isArray(value) && !isPlain(value)) return copyOfBuiltIn(value);
    if (this.#copies.has(value)) return this.#copies.get(value);
    const copy = Array.isArray(value) ? [...(value as unknown[])] : { ...value };
    this.#copies.set(value, copy);
    for (const [name, field] of Object.entries(copy)) Reflect.set(copy, name, this.#content(field));
    return copy;
  }
}

function isPlain(value: unknown): value is object {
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
