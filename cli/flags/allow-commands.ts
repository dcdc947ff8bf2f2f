/** The permission to start the programs that have a `command`. */

import { Option } from 'commander';

export function allowCommandsOption(): Option {
  return new Option(
    '--allow-commands',
    'let programs with a `command` run as real processes on this machine; or set QUORATE_ALLOW_COMMANDS=1',
  );
}

/** The configuration file has no such setting, since it is YAML that can come with the scenarios. */
export function mayRunCommands(flags: { readonly allowCommands?: boolean | undefined }): boolean {
  return flags.allowCommands === true || process.env.QUORATE_ALLOW_COMMANDS === '1';
}
