import type { Plugin } from 'vite';

/** Leaves out the parts of libraries that the site never runs, and that a bundler can't tell are unused. */
export const withoutUnusedLibraryCode = (): Plugin[] => [withoutInterpreter(), withoutHydration()];

/** The ways into XState's interpreter. Its files are formatted, so a body ends at the first brace with the same indentation. */
const entrances =
  /^( *)(function createActor|resolveState|transition|microstep|getTransitionData|next|_?getPreInitialState|getInitialSnapshot|getPersistedSnapshot|restoreSnapshot)\(.*\) \{\n[^]*?^\1\}/gm;
/** Its computed method name counts as a side effect. */
const actorClass = /^class Actor \{\n[^]*?^\}/m;

/** The kernel compiles all of our machines, and needs XState only to define them. */
function withoutInterpreter(): Plugin {
  return {
    name: 'zootrope:without-interpreter',
    apply: 'build',
    transform: {
      filter: { id: /\/xstate\/dist\/(raise|StateMachine)-/ },
      handler: (code) =>
        code
          .replace(actorClass, 'class Actor {}')
          .replace(entrances, '$2() { throw new Error("the site runs only compiled machines"); }'),
    },
  };
}

/** Pages replace their prerendered HTML with `mount`. With a constant flag, Svelte's branches for `hydrate` are dead code. */
function withoutHydration(): Plugin {
  return {
    name: 'zootrope:without-hydration',
    apply: 'build',
    transform: {
      filter: { id: /\/svelte\/src\/internal\/client\/dom\/hydration\.js$/ },
      handler: (code) =>
        code
          .replace('let hydrating', 'const hydrating')
          .replace('hydrating = value;', 'if (value) throw new Error("the site is built without hydration");'),
    },
  };
}
