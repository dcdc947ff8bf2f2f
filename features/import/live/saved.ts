/** Reads daemon responses that the user saved in files such as `nn1_9870.jmx`, and builds the commands to save them. */

import { basename } from 'node:path';
import type { Ask, DaemonAddress, Question } from '../../../core/plugin/declarations/published.ts';
import type { ImportInput } from '../../source-files/input.ts';
import { argvToShellLine } from '../sources/probe-command.ts';
import { formatAddress } from './address.ts';

export const PAGES_DIRECTORY = 'pages';
/**
 * Every web daemon is asked for `/jmx`, and every server of ZooKeeper for `srvr`. So these files reveal which daemons
 * were saved. The pattern reverses `fileName`: `https_gw_8443+hdfs.jmx` stands for `https://gw:8443/hdfs/jmx`.
 */
const FIRST_ANSWER = /^(https_)?([^+]+)_(\d+)(\+.*)?\.(jmx|srvr)$/;

export function savedAddresses(input: ImportInput): DaemonAddress[] {
  return input.directoryFiles.flatMap((path) => {
    const [, secure, host, port, directory, kind] = FIRST_ANSWER.exec(basename(path)) ?? [];
    // `nc` leaves an empty file if it cannot connect.
    if (!host || !input.text(path)?.trim()) return [];

    const webScheme = secure ? 'https' : 'http';
    return {
      scheme: kind === 'srvr' ? 'zk' : webScheme,
      host,
      port: Number(port),
      path: directory?.replaceAll('+', '/'),
    } as const;
  });
}

/** Adds the path of each file that is asked for to `used`. */
export function askSavedFiles(input: ImportInput, used: Set<string>): Ask {
  return async (address, question) => {
    const names = [address, { ...address, scheme: 'http' } as const].map((at) =>
      fileName(at, question),
    );
    const path = input.directoryFiles.find((other) => names.includes(basename(other)));
    if (path !== undefined) used.add(path);
    const text = path === undefined ? undefined : input.text(path);
    return text?.trim() ? text : { failure: 'not-saved' };
  };
}

export function saveCommand(address: DaemonAddress, question: Question): string {
  const { kind, isJson } = question;
  // Drop the query, so that a single saved `/jmx` page answers the questions about all beans.
  const text = isJson ? question.text : question.text.replace(/\?.*/, '');
  const { host, port } = address;
  const file = `${PAGES_DIRECTORY}/${fileName(address, question)}`;

  if (kind === 'page')
    return argvToShellLine([
      'curl',
      '-fsS',
      '--negotiate',
      '-u',
      ':',
      ...(isJson ? ['-H', 'Accept: application/json'] : []),
      '--create-dirs',
      '-o',
      file,
      formatAddress(address) + text,
    ]);

  const read =
    kind === 'word'
      ? `echo ${text} | ${argvToShellLine(['nc', host, `${port}`])}`
      : argvToShellLine([
          'zkCli.sh',
          '-server',
          `${host}:${port}`,
          kind === 'data' ? 'get' : 'ls',
          text,
        ]);
  return `mkdir -p ${PAGES_DIRECTORY} && ${read} > ${argvToShellLine([file])}`;
}

/** The name keeps the scheme and the path, so that the commands for further pages have them too. */
function fileName({ scheme, host, port, path = '' }: DaemonAddress, question: Question): string {
  const page = question.text.replace(/\?.*/, '').split('/').at(-1);
  const daemon = `${scheme === 'https' ? 'https_' : ''}${host}_${port}${path.replaceAll('/', '+')}`;
  return `${daemon}.${page}${question.isJson ? '-json' : ''}`;
}
