import type { Design } from './design.ts';
import { findingsOf, inCase } from './findings.ts';
import { judgeDesign } from './judge-design.ts';

/**
 * Narrows a design to one of its cases, and judges only that case's claims. The other cases have to run all the same, because a
 * line that only they reach would otherwise count as untested. A line that has no effect in any case stays a gap.
 *
 * @returns undefined if no case has that title, in upper or lower case.
 */
export function oneCase(design: Design, title: string): Design | undefined {
  const { cases, gaps, warnings, evidence } = design;
  const chosen =
    cases.find((each) => each.title === title) ??
    cases.find((each) => each.title?.toLowerCase() === title.toLowerCase());
  if (!chosen) return undefined;
  const otherLeads = cases.filter((each) => each.title !== chosen.title).map((each) => inCase(each, ''));
  const applies = (message: string): boolean => !otherLeads.some((lead) => message.startsWith(lead));
  const found = {
    findings: findingsOf([chosen]),
    gaps: gaps.filter(({ code, says }) => code !== 'claim-untested' && applies(says)),
    warnings: warnings.filter(({ message }) => applies(message)),
    evidence: evidence.filter(applies),
  };
  return { cases: [chosen], ...judgeDesign([chosen], found) };
}
