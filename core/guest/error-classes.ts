/** The errors that tasks name, for `instanceof`. */

import { ZooKeeperError } from '../node/client/zookeeper-error.ts';
import { errors } from '../zk/errors.ts';

export class GuestDOMException extends Error {
  constructor(message?: string, name = 'Error') {
    super(message);
    this.name = name;
  }
}

/** The client, the services and signals tell their errors apart by name, so the name decides what is an instance. */
function errorClass(name: string): unknown {
  class Named extends Error {
    override name = name;

    static override [Symbol.hasInstance](value: unknown): boolean {
      return super[Symbol.hasInstance](value) || (this === Named && value instanceof Error && value.name === name);
    }
  }
  return Object.defineProperty(Named, 'name', { value: name });
}

const names = [...Object.keys(errors), 'AbortError', 'Refused', 'TimeoutError'];

export const errorClasses = {
  ...Object.fromEntries(names.map((name) => [name, errorClass(name)])),
  DOMException: GuestDOMException,
  ZooKeeperError,
};
