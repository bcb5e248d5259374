import { mount } from 'svelte';
import { exampleTexts } from '../../../lessons/extras/example-texts.ts';
import { textIn } from '../../address/text-link.ts';
import type { TextAnswer } from './first-answer.ts';
import { textDrafts, unsavedEntry } from './text-drafts.ts';
import WritePage from './WritePage.svelte';

const [target, data] = ['app', 'answer'].map((id) => document.getElementById(id));
if (!target) throw new Error('write.html has no #app');

textDrafts.migrate('written', (text) => [text]);

// The built page has a field already, and someone may have started typing.
const field = target.querySelector('textarea');
const selection =
  field && field === document.activeElement ? ([field.selectionStart, field.selectionEnd] as const) : undefined;
const opened = field?.value ?? textIn(location.hash) ?? textDrafts.list()[0]?.text ?? exampleTexts[0]!.text;
const isOwn = field?.dataset['typed'] !== undefined || history.state === unsavedEntry;
if (isOwn && !textDrafts.withText(opened)) textDrafts.save(opened);
const first = data?.textContent.trim().startsWith('{"') ? (JSON.parse(data.textContent) as TextAnswer) : undefined;
// Replaces the prerendered HTML within one task, so nothing flickers.
target.replaceChildren();
mount(WritePage, { target, props: { opened, selection, first } });
