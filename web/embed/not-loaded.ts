/** Browsers don't load modules from `file:` URLs. */
export function notLoaded(what: string): never {
  if (location.protocol !== 'file:') throw new Error(`${what} could not be loaded`);
  throw new Error(
    'this page was opened as a file, and its figures need a web server, such as "python3 -m http.server"',
  );
}

export const missing = (): never => notLoaded('a file of this figure');
