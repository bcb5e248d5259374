import type { ScriptEvent } from '../parse/events.ts';
import { meant } from '../parse/nearest.ts';
import { hostNamed, serviceOf } from '../parse/services.ts';
import { serverFaultTypes, type Setup } from './setup.ts';
import { canInject, faultKinds } from '../../scenario/faults.ts';
import type { Diagnostic, Script } from '../parse/script.ts';

/** Names that nobody has, and what can't be done to those who have one. */
export function strangers(
  { faults: strikes, expects, settings }: Script,
  { names, actors, faultTypes: able, cutOff, paths = [], holds }: Setup,
): Diagnostic[] {
  const asks = Object.keys(actors).some((address) => address.endsWith('/session'));
  const servers = asks ? Array.from({ length: settings.servers ?? 1 }, (_, at) => `server-${at + 1}`) : [];
  const service = serviceOf(settings);
  const all = [...names, ...servers];
  const isWhole = (who: string) =>
    !names.includes(who) && (who === 'server' || hostNamed(who) === (service ?? 'ZooKeeper'));

  function check(line: number, text: string, who: string): Diagnostic[] {
    if (all.includes(who)) return [];
    // `pauseana` is a space too few.
    const near = meant(who, all) ?? all.find((name) => name.length > 2 && who.endsWith(name));
    const there =
      names.length > 6
        ? `${names.slice(0, 3).join(', ')} … ${names.at(-1)}`
        : [...all, ...(service ? ['the server'] : [])].join(', ');
    const message = `Nobody is called ${who}; there is ${there}`;
    if (near === undefined) return [{ line, message }];
    return [{ line, message, suggestion: text.replace(new RegExp(`(?<![\\w-])${who}(?![\\w-])`, 'iu'), near) }];
  }
  function inEvent(line: number, text: string, event: ScriptEvent | undefined): Diagnostic[] {
    if (!event) return [];
    const isGroup = event.count !== undefined || event.who === 'somebody';
    // Among those who call are some who are called.
    if (isGroup && holds === undefined) return [{ line, message: `Who? There is ${names.join(', ')}` }];
    const unknown = isGroup || event.who === 'nobody' ? [] : check(line, text, event.who);
    if (unknown.length > 0 || event.does !== 'hold') return unknown;
    if (event.path === undefined && paths.length > 1)
      return [{ line, message: `Which lock? There is ${paths.join(', ')}` }];
    if (event.path === undefined || paths.includes(event.path)) return [];
    const near = meant(event.path, paths);
    const suggestion = near && text.replace(event.path, near);
    return [
      {
        line,
        message: `There is no ${event.path} here; there is ${paths.join(', ')}`,
        ...(suggestion && { suggestion }),
      },
    ];
  }

  return [
    ...strikes.flatMap(({ line, text, when, fault: strike }): Diagnostic[] => {
      const { type, targets } = strike;
      const isOfServer = serverFaultTypes.includes(type);
      const whole = service || isOfServer ? targets.find(isWhole) : undefined;
      const unknown = [
        ...targets.flatMap((who) => (who === whole ? [] : check(line, text, who))),
        ...inEvent(line, text, 'after' in when ? when.after : undefined),
      ];
      if (unknown.length > 0) return unknown;
      if (type === 'partition' && cutOff !== undefined && targets.some((who) => who !== cutOff))
        return [{ line, message: `Here only ${cutOff} can be partitioned, which cuts off all who call it` }];
      const server = targets.find((who) => servers.includes(who)) ?? whole;
      if (!able.includes(type))
        return [{ line, message: `Here one can ${able.map((type) => faultKinds[type].name).join(', ')}` }];
      if (isOfServer && !whole) return [{ line, message: `${targets[0]} is no server here` }];
      if (/failover/i.test(type) && servers.length === 1) return [{ line, message: 'A failover needs “3 servers”' }];
      if (server && !isOfServer && !canInject('simulator', type, 'server'))
        return [
          {
            line,
            message: `${server === whole ? 'A server' : `${server} is a server: it`} can be paused, killed, cut or partitioned`,
          },
        ];
      const isTold = type === 'loseReply' || type === 'loseRequest';
      if (isTold && servers.length > 1)
        return [{ line, message: 'With several servers, a single message can’t be lost yet' }];
      return [];
    }),
    ...expects.flatMap(({ line, text, claim }) => {
      const than = claim.bound && 'after' in claim.bound.than ? claim.bound.than.after : undefined;
      return [...inEvent(line, text, 'counter' in claim ? undefined : claim.event), ...inEvent(line, text, than)];
    }),
  ];
}
