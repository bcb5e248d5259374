import http from 'node:http';
import { loopbackAddress } from '../wire/loopback-http.ts';

const proxyVariable = /^(npm_config_((https?|all)_)?|(https?|all)_)proxy$/i;

/**
 * Exempts 127.0.0.1 from the environment's proxy, for this process and those that it starts. Playwright would otherwise ask
 * the proxy whether the ensemble is up, and an app would send it the requests to the service.
 */
export function bypassProxyOnLoopback(): void {
  const { env } = process;
  // Without a proxy variable, some programs use the system's settings, but only as long as `no_proxy` is unset too.
  if (!Object.keys(env).some((name) => proxyVariable.test(name) && env[name])) return;
  // Programs disagree on which spelling comes first, so one that is unset starts from the other. Older Playwrights prefer npm's.
  const inherited = env['no_proxy'] || env['NO_PROXY'] || '';
  for (const name of [
    'no_proxy',
    'NO_PROXY',
    ...Object.keys(env).filter((name) => /^npm_config_no_proxy$/i.test(name)),
  ]) {
    const hosts = env[name] || inherited;
    const isExempt = hosts === '*' || hosts.split(/[,\s]+/).includes(loopbackAddress);
    env[name] = isExempt ? hosts : [hosts, loopbackAddress].filter(Boolean).join(',');
  }
  // Under NODE_USE_ENV_PROXY, Node's global agent has read the variables at the start of the process.
  const { options } = http.globalAgent as { options?: http.AgentOptions & { proxyEnv?: NodeJS.ProcessEnv } };
  if (options?.proxyEnv === env) http.globalAgent = new http.Agent(options);
}
