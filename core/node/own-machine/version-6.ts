/** Recognises XState 6, whose transitions may be functions. Version 5 would read those as transitions without a target. */

type Config = Record<string, unknown>;

const isConfig = (value: unknown): value is Config => typeof value === 'object' && value !== null;
const valuesOf = (value: unknown): unknown[] => (isConfig(value) ? Object.values(value) : []);

/** @param value a machine, or a machine's config. */
export function isVersion6(value: object): boolean {
  return 'root' in value ? 'sources' in value && !('implementations' in value) : hasNewSyntax(value as Config);
}

function hasNewSyntax(state: Config): boolean {
  const parts = [state, ...[state['invoke']].flat().filter(isConfig)];
  const transitions = [
    ...valuesOf(state['on']),
    ...valuesOf(state['after']),
    ...parts.flatMap((part) => ['always', 'choice', 'onDone', 'onError', 'onSnapshot'].map((key) => part[key])),
  ].flat();
  return (
    transitions.some(isCode) ||
    parts.some((part) => 'onTimeout' in part) ||
    valuesOf(state['states']).filter(isConfig).some(hasNewSyntax)
  );
}

/** `serializeMachine` saves a function as `@code`. */
function isCode(transition: unknown): boolean {
  return typeof transition === 'function' || (isConfig(transition) && '@code' in transition);
}
