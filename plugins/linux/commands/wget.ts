/**
 * wget: downloads from hosts in the cluster. An external URL works only if its file name matches an archive
 * that a plugin provides; any other external URL gets a 404.
 */

import type { System } from '../../../core/plugin/index.ts';
import { formatArchiveStub, isInCatalogue } from '../lib/archives.ts';
import { rawCommand } from '../lib/command.ts';
import { Download, formatUrl } from '../lib/download.ts';
import { CommandError, NotModelled, strerror } from '../lib/errors.ts';
import { tryResolve } from '../lib/network.ts';
import { duration } from '../lib/numbers.ts';
import { type Options, parseOptions } from '../lib/options.ts';
import { resolvePath } from '../lib/paths.ts';
import { parseUrl } from '../lib/url.ts';

/** The address shown for external hosts, from a range reserved for documentation (RFC 5737). */
const OUTSIDE = '198.51.100.1';

const timeout = duration(
  (text, why) =>
    new CommandError(
      `--timeout: ${why === 'invalid' ? 'Invalid' : 'Negative'} time period ‘${text}’`,
      2,
    ),
  'smhdw',
);

/** Like the real wget, reads a word such as `inf` as 0, which means no limit. */
function tries(text: string): number {
  if (text.startsWith('-')) throw new CommandError(`--tries: Invalid number ‘${text}’.`, 2);
  return Number.parseInt(text, 10) || 0;
}

export const wget = rawCommand({
  name: 'wget',
  summary: 'Downloads files and archives',
  usage:
    'wget [-q | -nv] [-cS] [--spider] [-O FILE | -P DIRECTORY] [-T SECONDS] [-t TRIES] [--header=LINE] [--post-data=TEXT] URL...',
  startup: { minMs: 5, maxMs: 15 },
  async main(sys, args) {
    const isTerse = (arg: string) => arg === '-nv' || arg === '--no-verbose';
    const others = args.filter((arg) => !isTerse(arg));
    const options = parseOptions(others.length < args.length ? ['--no-verbose', ...others] : args, {
      flags: 'cqS',
      values: 'OP',
      numbers: { T: timeout, t: tries },
      longValues: 'HD',
      long: {
        quiet: 'q',
        continue: 'c',
        'no-check-certificate': '!',
        'no-verbose': 'n',
        'server-response': 'S',
        spider: 's',
        'output-document': 'O',
        'directory-prefix': 'P',
        timeout: 'T',
        tries: 't',
        header: 'H',
        'post-data': 'D',
      },
    });
    if (options.operands.length === 0) {
      const usage = "Usage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.";
      throw new CommandError(`missing URL\n${usage}`);
    }

    const download = new Download(sys, options);
    let code = 0;
    for (const url of options.operands)
      code = Math.max(code, await fetchUrl(sys, options, url, download));
    return code;
  },
});

async function fetchUrl(sys: System, options: Options, text: string, download: Download) {
  const url = parseUrl(text);
  if ('invalid' in url) return download.rejectUrl(text, url);

  const { scheme, host, port } = url;
  if (scheme === 'ftp') throw new NotModelled('ftp');
  if (scheme !== 'http' && scheme !== 'https') throw new NotModelled(`URL ${text}`);
  if (tryResolve(sys, host)) return download.run(url);

  const { log, now } = download;
  log(`--${now()}--  ${formatUrl(url)}\nResolving ${host} (${host})... ${OUTSIDE}\n`);
  log(`Connecting to ${host} (${host})|${OUTSIDE}|:${port}... connected.\n`);
  await sys.sleep(sys.random('answer').int(50, 200));

  const [path = ''] = url.path.split('?');
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (!isInCatalogue(sys, name)) {
    log(
      `HTTP request sent, awaiting response... 404 Not Found\n${now()} ERROR 404: Not Found.\n\n`,
    );
    return 8;
  }

  const content = formatArchiveStub(name);
  const size = content.length;
  const target = download.chooseFile(name);
  log('HTTP request sent, awaiting response... 200 OK\n');
  log(`Length: ${size} [application/octet-stream]\nSaving to: ‘${target}’\n\n`);

  try {
    const prefix = options.value('P');
    if (prefix !== undefined) sys.disk.mkdir(resolvePath(sys.cwd, prefix), { parents: true });
    if (target === '-') sys.stdout.write(content);
    else sys.disk.write(resolvePath(sys.cwd, target), content);
  } catch (error) {
    const reason = strerror(error);
    return sys.fail(3, `${target}: ${reason}\n\nCannot write to ‘${target}’ (${reason}).`);
  }

  log(`${now()} (1.00 MB/s) - ‘${target}’ saved [${size}/${size}]\n\n`);
  return 0;
}
