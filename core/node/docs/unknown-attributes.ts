import { attributeNames } from '../../../lessons/kit/element/settings.ts';
import { meantSetting } from './figure-spec.ts';

/** HTML's global attributes, those that frameworks add, and `moving`, which earlier releases had. */
const harmless = new Set(
  `accesskey anchor autocapitalize autocorrect autofocus class contenteditable dir draggable enterkeyhint exportparts hidden
  id inert inputmode is itemid itemprop itemref itemscope itemtype lang nonce part popover role slot spellcheck style tabindex
  title translate writingsuggestions xmlns
  children classname dangerouslysetinnerhtml i18n key markdown ngnonbindable ref suppresshydrationwarning moving`.split(
    /\s+/,
  ),
);

/** Skips event handlers, and names with punctuation: `data-id`, `v-if`, `client:load`, `@click`, `[lesson]`. */
export function unknownAttributes(names: readonly string[]): { says: string; isMisspelt: boolean }[] {
  return names
    .filter((name) => /^(?!on)[a-z]\w*$/.test(name) && !harmless.has(name) && !attributeNames.includes(name))
    .map((name) => {
      const meant = meantSetting(name, attributeNames);
      const advice = meant ? `did you mean "${meant}"?` : `its attributes are ${attributeNames.join(', ')}.`;
      return { says: `<zootrope-figure> has no attribute "${name}"; ${advice}`, isMisspelt: meant !== undefined };
    });
}
