/**
 * The names of a type's fields, in the order given: `namesOf<LockOptions>({ signal: true, acl: true })`. Unlike a list, this
 * doesn't compile if a name is missing.
 */
export function namesOf<Options>(fields: Record<keyof Options, true>): string[] {
  return Object.keys(fields);
}
