// Echoes TCP and UDP on port 7000, or at the address and port in its arguments. The line `crash` makes it exit, and `reset` resets the connection.
// An upload that begins with `refuse` is cut off with an answer. With the file `corrupt`, it exits soon after its start.
import { createSocket } from 'node:dgram';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';

const [ADDRESS = '0.0.0.0', PORT = 7000] = process.argv.slice(2);
if (existsSync('corrupt')) setTimeout(() => process.exit(4), 1000);

const udp = createSocket('udp4', (bytes, { port, address }) => udp.send(bytes, port, address));
const tcp = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
  socket.on('error', () => {}).pipe(socket);
  socket.prependListener('data', (bytes) => {
    if (String(bytes.subarray(0, 6)) === 'refuse')
      socket.unpipe().write('no', () => socket.destroy());
    if (bytes.length > 6) return;
    if (String(bytes) === 'crash\n') process.exit(3);
    if (String(bytes) === 'reset\n') socket.resetAndDestroy();
  });
});

udp.bind(PORT, ADDRESS, () => {
  tcp.listen(PORT, ADDRESS, 4096, () => process.stdout.write(`is up, ${process.env.TOKEN}\n`));
});
