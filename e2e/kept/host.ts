import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Project } from './project.ts';

export interface Host {
  /** Ends with a slash. */
  url: string;
  /** Serves somebody else's page beside the site. `SITE/` in it stands for the site's address. @returns its link. */
  publish(html: string): string;
}

interface File {
  status: number;
  type: string;
  body: string | Buffer;
}

/**
 * Serves `zootrope site` through a proxy that lets the browser cache everything. The command itself forbids that, and
 * the browser would fetch and compile every script again for each page.
 */
export async function startHost(project: Project): Promise<Host> {
  const site = /http:\S+(?=\/)/.exec((await project.start('site --port 0')).firstLine)![0];
  const published = new Map<string, File>();

  async function fileAt(path: string): Promise<File> {
    const response = await fetch(site + path);
    const body = Buffer.from(await response.arrayBuffer());
    return { status: response.status, type: response.headers.get('content-type') ?? '', body };
  }
  const server = createServer(({ url: path = '/' }, response) => {
    Promise.resolve(published.get(path) ?? fileAt(path)).then(
      ({ status, type, body }) =>
        response.writeHead(status, { 'content-type': type, 'cache-control': 'max-age=3600' }).end(body),
      () => response.writeHead(502).end(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  project.defer(() => server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;

  return {
    url,
    publish(html) {
      const link = `elsewhere/${published.size}.html`;
      const body = `<!doctype html><meta charset="utf-8"><title>Elsewhere</title>${html.replaceAll('SITE/', url)}`;
      published.set(`/${link}`, { status: 200, type: 'text/html', body });
      return link;
    },
  };
}
