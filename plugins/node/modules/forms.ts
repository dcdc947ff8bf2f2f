/** Encodes `FormData` with a boundary derived from the seed, since Node's random boundary is not deterministic. */

import type { Runtime } from '../runtime/runtime.ts';

/** Encodes a `FormData` body as a multipart blob. Returns any other body unchanged. */
export function encodedBody<T>({ sys }: Runtime, body: T): T | Blob {
  if (!(body instanceof FormData)) return body;

  const number = Buffer.from(sys.random('boundary').bytes(6)).toString('hex');
  const boundary = `----formdata-undici-${number}`;
  const quoted = (name: string) => `"${name.replace(/["\r\n]/g, encodeURIComponent)}"`;
  const parts = [...body].flatMap(([name, value]) => {
    const head = `--${boundary}\r\nContent-Disposition: form-data; name=${quoted(name)}`;
    if (typeof value === 'string')
      return [`${head}\r\n\r\n${value.replace(/\r\n?|\n/g, '\r\n')}\r\n`];
    const type = `Content-Type: ${value.type || 'application/octet-stream'}`;
    return [`${head}; filename=${quoted(value.name)}\r\n${type}\r\n\r\n`, value, '\r\n'];
  });
  const type = `multipart/form-data; boundary=${boundary}`;
  return new Blob([...parts, `--${boundary}--\r\n`], { type });
}

export function encodedInit(runtime: Runtime, init?: RequestInit): RequestInit | undefined {
  return init?.body instanceof FormData ? { ...init, body: encodedBody(runtime, init.body) } : init;
}
