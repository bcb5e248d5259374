/** What a `js zootrope` or `ts zootrope` fence holds. Some sites take the second word as a title, so it may be any code. */
import { parseText } from '../../authoring/language/parse/parse-text.ts';
import { globalUses, type GlobalUses } from '../../authoring/sandbox/global-uses.ts';
import { readDesign, resemblesDesign } from '../../embedding/fence/design-spec.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';
import { designLimits } from '../../machines/program/design-protocol.ts';

const declarers = ['participant', 'store', 'zookeeper'];

/** A design with a mistake counts too, so that its author is told of the mistake. */
export function holdsDesign(content: string): boolean {
  const uses = usesIn(content);
  if (!uses) return resemblesDesign(content);
  const { read, called, isModule } = uses;
  const starts = called.has('at') || (read.has('at') && called.has('claim'));
  if (starts && declarers.some((name) => read.has(name))) return true;
  const hasOurCall = [...declarers, 'at', 'claim'].some((name) => called.has(name));
  return hasOurCall && (!isModule || resemblesDesign(content));
}

/** @returns undefined if it is too long or too deep to be run. */
function usesIn(content: string): GlobalUses | undefined {
  const { text } = readDesign(content.trimEnd());
  if (text.replaceAll('\r', '').length > designLimits.characters) return undefined;
  try {
    return globalUses(text);
  } catch {
    return undefined;
  }
}

/** Code may have sentences in a string, or a field named `lesson`, so a line that only code would have rules sentences out. */
export function holdsSentences(content: string): boolean {
  const { text, settings } = readFence(content);
  const { script, diagnostics } = parseText(text);
  const lines = text.split('\n');
  if (diagnostics.some(({ line }) => /[(){}`;=]/.test(lines[line - 1] ?? ''))) return false;
  return script.declarations.length + script.expects.length > 0 || (settings.lesson ?? settings.machine) !== undefined;
}
