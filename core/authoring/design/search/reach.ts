/** What a quiet search never reached: claims that nothing could have broken, and code that never ran. */

import { codeAddress, volatileFields, type DesignClaim } from '../../../machines/program/design-protocol.ts';
import { counted } from '../../../text/count.ts';
import { formatFirst, formatList } from '../../../text/sentence.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import type { DesignCase } from '../design.ts';
import { nameOf } from '../findings.ts';
import type { InspectedCase } from '../inspect-case.ts';
import { comparedTexts, type ComparedText } from '../../sandbox/compared-texts.ts';
import { describeUnrun } from '../../sandbox/unrun-code.ts';
import { turnOf } from './read-run.ts';

const maxClaims = 3;

/** Accumulates over the runs of one case. */
export class Reach {
  readonly designCase: DesignCase;
  /** By the address of its code, the fields of each participant that have changed in any run. */
  readonly #changed = new Map<string, Set<string>>();
  /** The texts that claims look for, and that no field has held so far. */
  #unseen: ComparedText[];

  constructor(designCase: DesignCase) {
    this.designCase = designCase;
    const inspected = designCase.inspect();
    const known = `${inspected?.firstValues} ${JSON.stringify(designCase.plan.columns)}`;
    this.#unseen = inspected ? comparedTexts(inspected.program).filter(({ packed }) => !known.includes(packed)) : [];
  }

  add(records: readonly TraceRecord[]): void {
    for (const record of records) {
      const changes = turnOf(record)?.changes;
      if (!changes?.length || record.kind !== 'step') continue;
      const changed = this.#changed.get(record.actor) ?? new Set();
      for (const [name, json] of changes) {
        this.#changed.set(record.actor, changed.add(name));
        if (this.#unseen.length > 0)
          this.#unseen = this.#unseen.filter(({ packed }) => !`${name} ${json}`.includes(packed));
      }
    }
  }

  hasChanged(who: string, name: string): boolean {
    const changed = this.#changed.get(codeAddress(who));
    return changed !== undefined && (changed.has(name) || changed.has(volatileFields[name as 'memory']));
  }

  unseenIn({ line }: DesignClaim): ComparedText | undefined {
    return this.#unseen.find((each) => each.claimLine === line);
  }
}

interface CaseReach {
  reach: Reach;
  inspected: InspectedCase;
}

/** A sentence or two for each remark. */
interface ReachRemarks {
  idleClaims: string[];
  /** There are claims, and nothing could have broken any of them. */
  isEveryClaimIdle: boolean;
  unrunCode: string[];
}

/** What any case has reached counts for all. */
export function describeReach(subjects: readonly { reach: Reach }[], runs: number): ReachRemarks {
  const cases = subjects.flatMap(({ reach }) => {
    const inspected = reach.designCase.inspect();
    return inspected ? { reach, inspected } : [];
  });
  if (cases.length < subjects.length) return { idleClaims: [], isEveryClaimIdle: false, unrunCode: [] };
  const remarks = cases.flatMap((each) => claimRemarks(each, runs));
  const isIdle = (text: string): boolean => remarks.every(({ claim, remark }) => claim.text !== text || remark);
  const idle = new Map(
    remarks.filter(({ claim }) => isIdle(claim.text)).map(({ claim, remark }) => [claim.text, remark!]),
  );
  const alarms = cases.flatMap(({ inspected }) =>
    inspected.claims.flatMap((claim) => claim?.fields.filter(({ isAlarm }) => isAlarm).map(({ name }) => name) ?? []),
  );
  return {
    idleClaims: [...idle.values()].slice(0, maxClaims),
    isEveryClaimIdle: idle.size > 0 && remarks.every(({ isUnchanged }) => isUnchanged),
    unrunCode: describeUnrun(cases[0]!.inspected, alarms),
  };
}

interface ClaimRemark {
  claim: DesignClaim;
  remark: string | undefined;
  /** Nothing that it reads ever changed. A text that it never saw is only a hint, since it may forbid that text. */
  isUnchanged: boolean;
}

function claimRemarks(each: CaseReach, runs: number): ClaimRemark[] {
  return each.reach.designCase.plan.claims.flatMap((claim, index) => {
    if (claim.kind === 'bug') return [];
    const unchanged = describeUnchanged(each, index, runs);
    return { claim, remark: describeUnseen(each.reach, claim) ?? unchanged, isUnchanged: unchanged !== undefined };
  });
}

function describeUnseen(reach: Reach, claim: DesignClaim): string | undefined {
  const unseen = reach.unseenIn(claim);
  if (!unseen) return undefined;
  const hint = unseen.meant === undefined ? '' : ` Did you mean '${unseen.meant}'?`;
  return `“${claim.text}” looks for '${unseen.text}', which no field or status held in any run.${hint}`;
}

/** If nothing that a claim reads at the start ever changes, it reads the same at every step. */
function describeUnchanged({ reach, inspected }: CaseReach, index: number, runs: number): string | undefined {
  const { plan } = reach.designCase;
  const claim = inspected.claims[index];
  if (!claim || claim.hasOtherInputs) return undefined;
  if (claim.fields.some(({ who, name, isAlarm }) => isAlarm || reach.hasChanged(who, name))) return undefined;
  const values = claim.fields.map(({ who, name, value }) => `${nameOf(plan, who)}’s ${name} was ${value}`);
  const why =
    values.length > 0
      ? `${values.length > 3 ? formatFirst(values, 3) : formatList(values)} in all ${counted(runs, 'runs')}`
      : 'it reads no field';
  return `“${plan.claims[index]!.text}” was never at risk: ${why}.`;
}
