/** A label with one of these endings is the start of a sentence, and takes no colon. */
const leadsOn = / (is|are|at|for|every|after|before|by|to|over|within|lasts|takes|waits|sent)$/;

/** @returns `Session timeout: 10 s`, but `Ana is frozen for 10 s`. */
export function settingText(label: string, value: string): string {
  return `${label}${leadsOn.test(label) ? '' : ':'} ${value}`;
}
