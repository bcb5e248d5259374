import { attributeNames } from '../../../lessons/kit/element/settings.ts';
import { meantSetting } from '../../embedding/fence/figure-spec.ts';

/** HTML's global attributes, `alt`, those that frameworks add, and `moving`, which earlier releases had. */
const harmless = new Set(
  `accesskey anchor autocapitalize autocorrect autofocus class contenteditable dir draggable enterkeyhint exportparts hidden
  id inert inputmode is itemid itemprop itemref itemscope itemtype lang nonce part popover role slot spellcheck style tabindex
  title translate writingsuggestions xmlns
  alt children classname dangerouslysetinnerhtml i18n key markdown ngnonbindable ref suppresshydrationwarning moving`.split(
    /\s+/,
  ),
);

/** Authors carry these over from other elements. They are no typos, although `name` resembles `names`. */
const ofOtherElements = new Set(
  `abbr accept action align allow allowfullscreen alpha as async autocomplete autoplay background bgcolor blocking border
  capture charset checked cite clear color cols colspan command content controls coords crossorigin data datetime decoding default
  defer dirname disabled download enctype fetchpriority for form frame frameborder headers height high hreflang hspace integrity
  ismap kind label list loading longdesc loop low max maxlength media method min minlength multiple muted name nohref nomodule
  novalidate open optimum pattern ping placeholder playsinline poster preload readonly referrerpolicy rel required rev reversed
  rows rowspan sandbox scope scrolling selected shape size sizes span src srcdoc srclang srcset start step summary target type
  usemap valign value version vspace width wrap`.split(/\s+/),
);

/** Skips event handlers, and names with punctuation: `data-id`, `v-if`, `client:load`, `@click`, `[lesson]`. */
export function unknownAttributes(names: readonly string[]): { says: string; isMisspelt: boolean }[] {
  return names
    .filter((name) => /^(?!on)[a-z]\w*$/.test(name) && !harmless.has(name) && !attributeNames.includes(name))
    .map((name) => {
      if (/^expects?$/.test(name))
        return {
          says: `<zootrope-figure> has no attribute "${name}"; an expectation goes inside the element.`,
          isMisspelt: true,
        };
      const meant = ofOtherElements.has(name) ? undefined : meantSetting(name, attributeNames);
      const advice = meant ? `did you mean "${meant}"?` : `its attributes are ${attributeNames.join(', ')}.`;
      return { says: `<zootrope-figure> has no attribute "${name}"; ${advice}`, isMisspelt: meant !== undefined };
    });
}
