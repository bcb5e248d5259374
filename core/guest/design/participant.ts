import { designLimits, volatileFields, type DesignColumn } from '../../machines/program/design-protocol.ts';
import { suggestOrList } from '../../text/did-you-mean.ts';
import { sendCall, type CallHandler } from './calls.ts';
import { noteFirstValues } from './constants.ts';
import { Fields } from './fields.ts';
import { callLabel, labelOf, optionalLabel } from './labels.ts';
import { idKey } from './pack.ts';
import { assertDeclaring, assertParticipant, perProcess, running, type AuthorFunction } from './process.ts';
import { commandLabel, commandReply, execute, parseCommand, removeKey, storeVerbs } from './store.ts';

export const participants = perProcess(() => new Map<string, GuestParticipant>());

export const ownParticipant = (): GuestParticipant | undefined => participants().get(running().setup.name);

/** @param id by default, a letter: the search takes ids that differ only in a final number to be interchangeable. */
export function addColumn(kind: DesignColumn['kind'], given: unknown, id?: string): DesignColumn {
  assertDeclaring(kind);
  const { columns } = running().plan;
  const title = typeof given === 'string' ? labelOf(given).trim() : '';
  if (title === '') throw new TypeError(`This needs a name first: ${kind}('Orders', { … })`);
  if (columns.some((column) => column.title === title))
    throw new TypeError(`Two participants are called “${title}”. Give each its own name`);
  if (columns.length >= designLimits.participants)
    throw new TypeError(`A design has at most ${designLimits.participants} participants. Let one stand for several`);
  const [, name = title, subtitle] = /^(.+?) \((.+)\)$/.exec(title) ?? [];
  const column = {
    id: id ?? String.fromCharCode(97 + columns.length),
    kind,
    name,
    title,
    ...(subtitle && { subtitle }),
  };
  columns.push(column);
  return column;
}

export function declareParticipant(kind: 'participant' | 'store', title: unknown, body: unknown = {}): object {
  if (typeof body !== 'object' || body === null || Array.isArray(body))
    throw new TypeError(`Fields and methods go in an object: ${kind}('Orders', { count: 0, add() { … } })`);
  const instanceFields = body.constructor === Object ? [] : Object.entries(body);
  const [bound] =
    instanceFields.find(([, value]) => typeof value === 'function' && /\bthis\b|\[native code]/.test(String(value))) ??
    [];
  if (bound !== undefined)
    throw new TypeError(
      `"${bound}" would change the instance, not the participant. Make it a method: ${bound}() { … }`,
    );
  noteFirstValues(body);
  const participant = new GuestParticipant(addColumn(kind, title), body);
  participants().set(participant.column.id, participant);
  running().handles.set(participant.column.id, participant.handle);
  return participant.handle;
}

/** Includes the methods of a class. */
function membersOf(body: object | null): PropertyDescriptorMap {
  if (body === null || body === Object.prototype) return {};
  const own: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(body);
  Reflect.deleteProperty(own, 'constructor');
  const prototype = Object.getPrototypeOf(body) as object | null;
  return prototype === Object.prototype ? own : { ...membersOf(prototype), ...own };
}

/** A participant as one process sees it: its own fields and methods are local, and the methods of others send messages. */
export class GuestParticipant {
  readonly column: DesignColumn;
  readonly fields = new Fields();
  readonly methods = new Map<string, AuthorFunction>();
  /** What the author's code holds. */
  readonly handle: object;
  readonly #getters = new Map<string, AuthorFunction>();

  constructor(column: DesignColumn, body: object) {
    this.column = column;
    this.fields.setCopy(volatileFields.memory, {});
    const fields: [string, unknown][] = [];
    for (const [name, member] of Object.entries(membersOf(body))) {
      if (member.set) throw new TypeError(`A participant can’t have a setter. Make "${name}" a method`);
      if (member.get) this.#getters.set(name, member.get);
      else if (typeof member.value === 'function') this.methods.set(name, member.value as AuthorFunction);
      else fields.push([fieldName(name), member.value]);
    }
    this.fields.declare(fields);
    const isField = (key: string | symbol): key is string =>
      typeof key === 'string' && this.#isLocal() && this.fields.has(key);
    this.handle = new Proxy(
      {},
      {
        get: (_, key) => this.#get(key),
        set: (_, key: string, value) => this.#set(key, value),
        deleteProperty: (_, key: string) => this.#delete(key),
        has: (_, key) => this.#listing(isField(key)),
        ownKeys: () => this.#listing(this.fields.names().filter(isField)),
        getOwnPropertyDescriptor: (_, key) =>
          this.#listing(isField(key)) ? { enumerable: true, configurable: true } : undefined,
      },
    );
  }

  /** Whether `participant.key` means anything. */
  knows(key: string): boolean {
    const isField = this.fields.has(key) || this.fields.wasDeclared(key) || this.#getters.has(key);
    return isField || this.methods.has(key) || this.#isCommand(key) || ['name', 'status', 'memory'].includes(key);
  }

  handlerOf(method: string, given: unknown[]): CallHandler {
    if (!this.#isCommand(method))
      return {
        run: () => this.methods.get(method)!.apply(this.handle, given),
        describe: (result) => ({ label: result === null ? 'none' : result === '' ? '“”' : optionalLabel(result) }),
      };
    const command = parseCommand(method, given);
    return {
      run: () => execute(this.fields, command),
      describe: (result) => commandReply(this.fields, command, result),
    };
  }

  /** Passes on an answer that depends on which fields exist. */
  #listing<T>(answer: T): T {
    const { reading } = running();
    reading.hasListed = true;
    reading.participants.add(this.column.id);
    return answer;
  }

  #isLocal(): boolean {
    const { stage, setup } = running();
    return stage !== 'running' || setup.name === this.column.id;
  }

  #isCommand(method: string): boolean {
    return this.column.kind === 'store' && storeVerbs.includes(method) && !this.methods.has(method);
  }

  #get(key: string | symbol): unknown {
    const { id, name } = this.column;
    if (key === idKey) return id;
    if (key === Symbol.toPrimitive || key === 'toString' || key === 'toJSON') return () => name;
    if (typeof key === 'symbol' || key === 'then') return undefined;
    running().reading.participants.add(id);
    if (this.methods.has(key) || this.#isCommand(key)) return this.#method(key);
    if (key === 'name' && !this.fields.has(key)) return name;
    if (this.#isLocal()) return this.#getters.has(key) ? this.#getters.get(key)!.call(this.handle) : this.#read(key);
    if (this.knows(key))
      throw new TypeError(`Only ${name} can read its "${key}". Give ${name} a method that returns it`);
    const methods = [...this.methods.keys(), ...storeVerbs.filter((verb) => this.#isCommand(verb))];
    const remedy =
      methods.length > 0
        ? suggestOrList(key, methods, 'it has')
        : `add it: participant('${name}', { '${key}'() { … } })`;
    throw new TypeError(`${name} has no method "${key}"; ${remedy}`);
  }

  #method(key: string): AuthorFunction {
    const method: AuthorFunction = (...given) => this.#call(key, given);
    const valueOf = (): never => {
      throw new TypeError(`"${key}" is a method of ${this.column.name}. Call it: ${key}()`);
    };
    return Object.defineProperty(method, 'valueOf', { value: valueOf });
  }

  #read(key: string): unknown {
    if (!this.knows(key) && Object.hasOwn(this.fields.peek(volatileFields.memory) ?? {}, key))
      throw new TypeError(`${this.column.name} keeps "${key}" in memory. Write .memory.${key}, or declare a field too`);
    const name = key === 'status' && !this.fields.has(key) ? volatileFields.status : fieldName(key);
    return this.#noteRead(key, this.fields.get(name), false, name);
  }

  #noteRead(name: string, value: unknown, isKey: boolean, field = name): unknown {
    const { stage, reading, line } = running();
    if (stage !== 'judging') return value;
    reading.values.set(`${this.column.name}’s ${name}`, value);
    reading.reads.push({ who: this.column.id, name, field, value, isKey });
    if (!this.knows(name) && !this.#assigns(name))
      reading.missing.push({ who: this.column.id, name, isKey, line, known: this.fields.names().slice(0, 20) });
    return value;
  }

  /** Whether one of its methods has `.name =` in it. */
  #assigns(name: string): boolean {
    const tails = [...this.methods.values()].flatMap((method) => String(method).split(`.${name}`).slice(1));
    return tails.some((tail) => /^\s*(\?\?|\|\|)?=(?!=)/.test(tail));
  }

  #set(key: string, value: unknown): true {
    this.#assertWritable(key);
    if (running().stage === 'declaring' && typeof value === 'function') this.methods.set(key, value as AuthorFunction);
    else if (this.methods.has(key) || this.#isCommand(key) || this.#getters.has(key))
      throw new TypeError(`"${key}" is a method of ${this.column.name}. Give the field another name`);
    else this.fields.set(fieldName(key), value);
    return true;
  }

  #delete(key: string): true {
    this.#assertWritable(key);
    if (this.column.kind === 'store') removeKey(this.fields, key, 'deleted');
    else this.fields.delete(key);
    return true;
  }

  #assertWritable(key: string): void {
    const { name } = this.column;
    if (running().stage === 'judging')
      throw new TypeError(`A claim can’t change ${name}’s "${key}". To compare, write ===`);
    if (!this.#isLocal()) throw new TypeError(`Only ${name} can change its "${key}". Give ${name} a method that does`);
  }

  #call(method: string, given: unknown[]): unknown {
    const command = this.#isCommand(method) ? parseCommand(method, given) : undefined;
    // The top level may have taken the method from its participant.
    running().reading.participants.add(this.column.id);
    if (running().stage !== 'judging') assertParticipant(`${this.column.name}’s "${method}"`);
    if (!this.#isLocal())
      return sendCall(this.column.id, method, given, command ? commandLabel(command) : callLabel(method, given));
    if (command?.verb === 'get') return this.#noteRead(command.key, this.fields.get(command.key) ?? null, true);
    if (command) this.#assertWritable(command.key);
    return this.handlerOf(method, given).run();
  }
}

const fieldName = (key: string): string => (key === 'memory' ? volatileFields.memory : key);
