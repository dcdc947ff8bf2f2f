/** `help`: the groups of commands, or what one command does. */

import type { Shell, ShellCommand } from './command.ts';
import { versionText } from './commands/general.ts';
import { GROUPS } from './groups.ts';

const HEADER = `help 'get' explains a command, help 'dml' a group of them.

COMMAND GROUPS:`;

const USAGE = String.raw`SHELL USAGE:
A line is Ruby: texts stand in quotes, options in a hash, and bytes in double quotes.

  hbase> scan 'users', {COLUMNS => 'info', LIMIT => 10}
  hbase> get 'users', "id\x00\x01"`;

export function printHelp(shell: Shell, topic: string | undefined): void {
  const { console } = shell;
  const command = topic === undefined ? undefined : shell.find(topic);
  if (command) return console.line(textOfCommand(command));

  const group = topic === undefined || !Object.hasOwn(GROUPS, topic) ? undefined : GROUPS[topic];
  if (group) {
    for (const name of group) {
      const member = shell.find(name);
      if (member) console.line(`Command: ${name}\n${textOfCommand(member)}\n`);
    }
    return;
  }

  if (topic !== undefined) console.line(`ERROR: Invalid command or command group name: ${topic}\n`);
  const groups = Object.entries(GROUPS).map(
    ([name, members]) => `  Group name: ${name}\n  Commands: ${members.join(', ')}\n`,
  );
  console.line(`HBase Shell, version ${versionText()}\n${HEADER}\n${groups.join('\n')}`);
  if (topic === undefined) console.line(USAGE);
}

function textOfCommand({ about, examples = [] }: ShellCommand): string {
  if (examples.length === 0) return about;
  return `${about}\n\n${examples.map((example) => `  hbase> ${example}`).join('\n')}`;
}
