/**
 * Reads a request body as text. To prevent cross-site requests, it accepts only content types for
 * which browsers send a CORS preflight, and preflights are refused.
 */

import type { IncomingMessage } from 'node:http';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';

const TYPES = [
  'application/json',
  'application/yaml',
  'application/x-yaml',
  'text/yaml',
  'text/x-yaml',
];
const MAX_BYTES = 1 << 20;

/** @throws QuorateError serve/bad-type, serve/too-large, serve/bad-text */
export async function readBody(request: IncomingMessage): Promise<string> {
  checkType(request.headers['content-type'] ?? '');
  const encoding = request.headers['content-encoding'];
  if (encoding !== undefined) throw badText(`it is compressed (\`${encoding}\`)`);

  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > MAX_BYTES) throw new QuorateError('serve/too-large', { limit: MAX_BYTES });
    chunks.push(chunk);
  }

  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(Buffer.concat(chunks));
  } catch {
    throw badText('it is not valid UTF-8');
  }
}

function badText(why: string): QuorateError {
  return new QuorateError('serve/bad-text', { why });
}

function checkType(type: string): void {
  const [name = '', ...parameters] = type.toLowerCase().split(/\s*;\s*/);
  const isKnown = TYPES.includes(name.trim());
  const isUtf8 = parameters.every(
    (parameter) => !/^charset=/.test(parameter) || /^charset="?utf-8/.test(parameter),
  );
  if (!isKnown || !isUtf8) throw new QuorateError('serve/bad-type', { type: type || 'nothing' });
}
