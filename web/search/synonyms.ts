import { manualTermsIn } from './manual-terms.ts';

/** The words of one line mean nearly the same in this field. */
const groups = `
  diagram figure picture image chart graph illustration animation
  draw render visualize plot
  docs documentation readme wiki markdown
  site website
  ensemble cluster
  lock mutex
  leader master primary
  freeze pause gc suspend stall
  hang stuck stall
  crash kill die
  partition netsplit disconnect
  fault failure outage chaos
  error exception throw
  fail break broke broken wrong
  bug race counterexample
  claim invariant assertion property
  expect assert
  check verify validate prove
  skew drift
  simulate simulator fake mock stub emulate
  design model protocol algorithm
  sentence english scenario
  incident postmortem outage
  retry attempt resend
  timeout deadline
  cancel abort
  stop prevent avoid disable
  twice duplicate double
  answer response reply
  request call
  drop lose lost
  delay latency slow lag
  limit cap maximum max throttle
  concurrent parallel simultaneous
  replica instance pod copy
  app application program
  option setting flag parameter argument
  configure config configuration
  delete remove clean cleanup
  save export download
  show display see view
  run ran execute
  send sent
  build built
  freeze froze frozen
  catch caught
  keep kept
  multiple several many
  write wrote written
  hold held holder owner
  choose pick select
  find found detect discover
  start begin launch
  change customize edit modify adapt
  upgrade update migrate
  release version
  stale outdated
  size big large weight
  speed fast performance overhead benchmark
  reproduce replay repeat deterministic
  tls ssl encrypt certificate
  auth authenticate authentication credentials password login
  cli terminal shell
  ci pipeline
  theme color dark css style
  team colleague coworker teammate
  course workshop training onboarding
  lesson tutorial
  watch notify subscribe listen
  offline internet
  production prod
  kubernetes k8s
  postgres postgresql
  zookeeper zk
  typescript ts
  javascript js
  go golang
  licence license`
  .trim()
  .split('\n')
  .map(manualTermsIn);

/** @returns the stems that may stand for a stem. */
export const synonymsOf = (term: string): string[] =>
  groups.flatMap((group) => (group.includes(term) ? group.filter((other) => other !== term) : []));
