import type { Server } from 'node:http';

const noHttp2 = 'it uses HTTP/2, and the service speaks only HTTP/1.1; set your client to HTTP/1.1';

/** RFC 9113, sections 3.4, 4.1, 6.5, 6.8 and 7. */
const http2 = { preface: 'PRI * HTTP/2.0', headerBytes: 9, settings: 4, goAway: 7, http11Required: 13 };

/** Answers what isn't HTTP/1.1, and reports it. An HTTP/2 client gets the reason in its own protocol. */
export function refuseOtherProtocols(server: Server, onRefusal: (why: string) => void): void {
  server.on('clientError', ({ code, rawPacket }: NodeJS.ErrnoException & { rawPacket?: Buffer }, socket) => {
    if (socket.writableEnded) return;
    // Without a packet, the connection broke or the client gave up.
    if (!socket.writable || !rawPacket?.length) return void socket.destroy();
    if (rawPacket.toString('latin1').startsWith(http2.preface)) {
      onRefusal(noHttp2);
      return void socket.end(goAway(`zootrope: ${noHttp2}`));
    }
    const status = code === 'HPE_HEADER_OVERFLOW' ? '431 Request Header Fields Too Large' : '400 Bad Request';
    socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`);
  });
}

function goAway(reason: string): Buffer {
  const lastStreamAndCode = Buffer.from([0, 0, 0, 0, 0, 0, 0, http2.http11Required]);
  const payload = Buffer.concat([lastStreamAndCode, Buffer.from(reason)]);
  return Buffer.concat([frame(http2.settings, Buffer.alloc(0)), frame(http2.goAway, payload)]);
}

function frame(type: number, payload: Buffer): Buffer {
  const header = Buffer.alloc(http2.headerBytes);
  header.writeUInt8(type, header.writeUIntBE(payload.length, 0, 3));
  return Buffer.concat([header, payload]);
}
