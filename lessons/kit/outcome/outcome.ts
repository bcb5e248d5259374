/** What happened in a run, in a reader's words. Claims say what a lesson expects; this says what came of it. */
export interface RunOutcome {
  /** A short heading: `Ana writes over Bo, at 22 s.` */
  says: string;
  isHarmed: boolean;
  facts: readonly OutcomeFact[];
}

export interface OutcomeFact {
  id: string;
  /** `Late write: yes, at 22 s` */
  says: string;
  /**
   *   harm  damage is done              open   a risk or a delay that did no damage, or the run can't tell
   *   well  the damage didn't happen    plain  neither good nor bad, such as a count
   */
  is: 'harm' | 'well' | 'open' | 'plain';
  /** When it happened or began. */
  atMs?: number;
}
