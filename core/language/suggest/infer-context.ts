import { matchForm } from '../parse/form.ts';
import { actionsInOurWords } from './rewrite/actions.ts';
import { countedIn } from './rewrite/counts.ts';
import { faultInOurWords } from './rewrite/faults.ts';
import { inNumbers } from './rewrite/rewrite-sentence.ts';
import { nowhere, sceneOf, type ScriptContext } from './rewrite/context.ts';
import { askingIn } from './rewrite/expectations.ts';
import { serviceOf } from '../parse/services.ts';
import { readLine, type Sentence } from '../parse/parse-line.ts';
import { namesIn } from '../parse/parse-text.ts';
import { sentencesIn, type Written, tokenize } from '../parse/tokens.ts';
import { actionOf } from '../build/setup.ts';
import { strikeForms } from '../parse/faults.ts';
import { Slip, type Declaration } from '../parse/script.ts';

/** What the text is about, as far as can be told before every line is understood. */
export function sceneIn(sentences: readonly Written[]): ScriptContext {
  const ours = sentences.map((sentence) => ({
    ...sentence,
    text: actionsInOurWords(sentence.text, nowhere)?.text ?? sentence.text,
  }));
  const said = [...sentences, ...ours].flatMap(({ text }, at) => {
    if (/^(#|expect)/i.test(text) || (at >= sentences.length && text === sentences[at - sentences.length]!.text))
      return [];
    return sentencesIn([text]).flatMap((sentence) => readOrNothing(sentence.text));
  });
  const declarations = said.flatMap((sentence) => ('cast' in sentence ? [sentence.cast] : []));
  const isLeased = said.some((sentence) => 'setting' in sentence && sentence.setting.ttlMs !== undefined);
  const servers = said.find((sentence) => 'setting' in sentence && sentence.setting.servers !== undefined);
  const names = [...new Set([...namesIn(sentences), ...namesIn(ours)])];
  const settings = said.flatMap((sentence) => ('setting' in sentence ? [sentence.setting] : []));
  const sessionMs = settings.find((setting) => setting.sessionTimeoutMs !== undefined)?.sessionTimeoutMs;
  const places = said.flatMap((sentence) => ('on' in sentence ? [{ on: sentence.on }] : []));
  const service = [...places, ...settings].map(serviceOf).find(Boolean);
  const scene: ScriptContext = {
    ...(service && { service }),
    ...sceneOf(
      declarations.length > 0 ? declarations : begunIn(ours),
      names,
      servers && 'setting' in servers ? servers.setting.servers : 1,
    ),
    stepDownMs: Math.min(...declarations.flatMap(({ actions }) => actionOf(actions, 'stepDown')?.ms ?? [])),
    ...(sessionMs !== undefined && { sessionMs }),
    // Any other setting may change how long it takes to get a free lock.
    ...(!service &&
      settings.every((setting) => setting.sessionTimeoutMs !== undefined) && { asking: askingIn(declarations) }),
  };
  const { faults, planned } = faultsIn(sentences, scene);
  const faultMs = lastFaultMs(sentences) ?? lastFaultMs(faults);
  const parsed = planned.map(({ fault: strike }) => strike);
  const overMs = planned.flatMap(({ when, fault: strike }) =>
    'atMs' in when && strike.forMs !== undefined ? [when.atMs + strike.forMs] : [],
  );
  const serversStruck = new Set(parsed.flatMap(({ targets }) => targets.filter((target) => /^server-\d$/.test(target))))
    .size;
  const [struck] = parsed.length === 1 ? parsed[0]!.targets : [];
  const known = struck !== undefined && names.includes(struck) ? { struck } : {};
  const counted = countedIn(sentences.map(({ text }) => text));
  return {
    ...scene,
    ...known,
    ...(counted !== undefined && { counted }),
    isLeased: isLeased || scene.isLeased === true,
    faults: parsed.length,
    planned,
    serversStruck,
    ...(faultMs !== undefined && { faultMs }),
    ...(overMs.length > 0 && { overMs: Math.max(...overMs) }),
  };
}

/** How the lines begin says what a text is about, even if none of them is understood to its end. */
function begunIn(sentences: readonly Written[]): Omit<Declaration, 'line'>[] {
  return sentences
    .flatMap(({ text }) => readOrNothing(text.split(',')[0]!))
    .flatMap((sentence) => ('cast' in sentence ? [sentence.cast] : []));
}

/** In the order of the text: who “the leader” is depends on the faults before. */
function faultsIn(sentences: readonly Written[], scene: ScriptContext) {
  const planned: NonNullable<ScriptContext['planned']>[number][] = [];
  const faults = sentences.map((sentence) => {
    const text = faultInOurWords(inNumbers(sentence.text).text, { ...scene, planned })?.text ?? sentence.text;
    planned.push(...readOrNothing(text).flatMap((said) => ('planned' in said ? [said.planned] : [])));
    return { ...sentence, text };
  });
  return { faults, planned };
}

function readOrNothing(sentence: string): Sentence[] {
  try {
    return [readLine(sentence, [])];
  } catch (error) {
    if (error instanceof Slip) return [];
    throw error;
  }
}

/** `10 s: kill ana` */
function lastFaultMs(sentences: readonly Written[]): number | undefined {
  const times = sentences.flatMap(({ text }) => {
    const [time, colon, ...what] = tokenize(text);
    const isFault = time?.kind === 'time' && colon?.text === ':' && strikeForms.some((form) => matchForm(form, what));
    return isFault ? [time.value] : [];
  });
  return times.length === 0 ? undefined : Math.max(...times);
}
