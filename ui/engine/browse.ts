/** Loads a web page of a simulated daemon with `curl`, and follows redirects as a browser does. */

import { msg, TranslatableError } from '../../core/base/errors/message.ts';
import type { HostPlan } from '../../core/plugin/declarations/define.ts';
import type { CommandResult } from '../../core/result/step.ts';
import type { PauseState } from '../../core/runner/modes/interactive-client.ts';
import type { WebResponse } from './protocol.ts';

const SCHEME = /^[a-z]+:\/\//i;
const HEAD_AND_BODY = /^(.*?)\r?\n\r?\n(.*)$/s;

type RunCommand = (host: string, line: string) => Promise<CommandResult | undefined>;

const MAX_REDIRECTS = 8;
const TIMEOUT_SECONDS = 10;
const REFRESH = /<meta http-equiv="?refresh"? content="0; *url=([^"]+)"/i;

export async function browse(
  address: string,
  hosts: readonly HostPlan[],
  { dark: poweredOff, timeMs }: PauseState,
  runCommand: RunCommand,
): Promise<WebResponse> {
  let url = urlOf(SCHEME.test(address.trim()) ? address : `http://${address.trim()}`);
  for (let redirects = 0; redirects < MAX_REDIRECTS; redirects++) {
    const host = hosts.find((plan) => [plan.name, plan.address].includes(url.hostname));
    if (host && poweredOff.includes(host.name))
      throw new TranslatableError(msg`[no-power] ${host.name} is powered off`);

    // Request from the daemon's own host, so that its page also opens during a partition.
    const requester = host ?? hosts.find(({ name }) => !poweredOff.includes(name));
    if (!requester) throw new TranslatableError(msg`[no-host-power] all hosts are powered off`);

    // Percent-encode `'` and `$`, since the URL becomes part of a shell command.
    const shellSafeUrl = url.href.replace(/['$]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);
    const command = await runCommand(
      requester.name,
      `curl -sSi -m ${TIMEOUT_SECONDS} '${shellSafeUrl}'`,
    );
    const parts = command?.output.filter(({ stream }) => stream !== 'typed') ?? [];
    const text = parts.map((part) => part.text).join('');
    if (command?.exit !== 0)
      throw new TranslatableError(text.trim() || msg`[engine-no-answer] there was no response`);

    const { status, isHtml, body, redirect } = parseResponse(text);
    if (redirect === undefined) return { url: url.href, status, isHtml, body, timeMs };

    url = urlOf(redirect, url);
  }

  throw new TranslatableError(msg`[page-redirects-too] the page redirects too often`);
}

/** Parses the output of `curl -i`. */
function parseResponse(text: string) {
  const [, head = '', body = ''] = HEAD_AND_BODY.exec(text) ?? [];
  const header = (name: string) => new RegExp(`^${name}: *(.*?)\r?$`, 'im').exec(head)?.[1];
  const status = Number(head.split(' ')[1]);
  const isHtml = header('content-type')?.includes('html') ?? body.startsWith('<');

  const isRedirect = status >= 300 && status < 400;
  if (isRedirect) return { status, isHtml, body, redirect: header('location') };
  return { status, isHtml, body, redirect: isHtml ? REFRESH.exec(body)?.[1] : undefined };
}

function urlOf(text: string, base?: URL): URL {
  try {
    const url = new URL(text, base);
    if (url.protocol === 'http:') return url;
  } catch {
    // Report a malformed address with the same error as an unsupported protocol.
  }
  throw new TranslatableError(msg`[address-looks-like] use an address such as http://m1:9870/`);
}
