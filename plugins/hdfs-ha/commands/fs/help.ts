/** The help for all shell commands, modelled or not: Hadoop's synopsis and Quorate's own description. */

import { GENERIC_USAGE, helpTable } from '../../../hadoop-common/api.ts';

const HEAD = 'Usage: hadoop fs [generic options]';
const COMMANDS = helpTable({
  '-appendToFile [-n] <localsrc> ... <dst>':
    'Adds local files, or stdin for -, to the end of a file.',
  '-cat [-ignoreCrc] <src> ...': 'Writes files to stdout.',
  '-checksum [-v] <src> ...': 'Shows the checksums of files.',
  '-chgrp [-R] GROUP PATH...': 'Sets the group.',
  '-chmod [-R] <MODE[,MODE]... | OCTALMODE> PATH...': 'Sets the permissions.',
  '-chown [-R] [OWNER][:[GROUP]] PATH...': 'Sets the owner, the group, or both.',
  '-concat <target path> <src path> <src path> ...': 'Not modelled.',
  '-copyFromLocal [-f] [-p] [-l] [-d] [-t <thread count>] [-q <thread pool queue size>] <localsrc> ... <dst>':
    'The same as -put.',
  '-copyToLocal [-f] [-p] [-crc] [-ignoreCrc] [-t <thread count>] [-q <thread pool queue size>] <src> ... <localdst>':
    'The same as -get.',
  '-count [-q] [-h] [-v] [-t [<storage type>]] [-u] [-x] [-e] [-s] <path> ...':
    'Shows the numbers of directories, files and bytes; with -q, the quotas too.',
  '-cp [-f] [-p | -p[topax]] [-d] [-t <thread count>] [-q <thread pool queue size>] <src> ... <dst>':
    'Copies files. -f replaces what is there.',
  '-createSnapshot <snapshotDir> [<snapshotName>]': 'Takes a snapshot.',
  '-deleteSnapshot <snapshotDir> <snapshotName>': 'Deletes a snapshot.',
  '-df [-h] [<path> ...]': 'Shows the size of the file system and how much of it is free.',
  '-du [-s] [-h] [-v] [-x] <path> ...':
    'Shows the size of each entry, without and with its replicas. -s adds them up.',
  '-expunge [-immediate] [-fs <path>]':
    'Empties old checkpoints of the trash; -immediate empties all of it.',
  '-find <path> ... <expression> ...': 'Lists the paths below that pass the tests, such as -name.',
  '-get [-f] [-p] [-crc] [-ignoreCrc] [-t <thread count>] [-q <thread pool queue size>] <src> ... <localdst>':
    'Copies files to this host.',
  '-getfacl [-R] <path>': 'Shows ACLs.',
  '-getfattr [-R] {-n name | -d} [-e en] <path>': 'Shows extended attributes.',
  '-getmerge [-nl] [-skip-empty-file] <src> <localdst>': 'Joins files into one on this host.',
  '-head <file>': 'Shows the first 1,024 bytes.',
  '-help [cmd ...]': 'Shows these lines.',
  '-ls [-C] [-d] [-h] [-q] [-R] [-t] [-S] [-r] [-u] [-e] [<path> ...]':
    'Lists files and directories. -R goes into directories.',
  '-mkdir [-p] <path> ...': 'Makes directories. -p makes their parents too.',
  '-moveFromLocal [-f] [-p] [-l] [-d] <localsrc> ... <dst>':
    'Copies files from this host, then deletes them here.',
  '-moveToLocal <src> <localdst>': 'Always fails, as in Hadoop.',
  '-mv <src> ... <dst>': 'Renames or moves, within one file system.',
  '-put [-f] [-p] [-l] [-d] [-t <thread count>] [-q <thread pool queue size>] <localsrc> ... <dst>':
    'Copies files from this host, or stdin for -. -f replaces what is there.',
  '-renameSnapshot <snapshotDir> <oldName> <newName>': 'Gives a snapshot another name.',
  '-rm [-f] [-r|-R] [-skipTrash] [-safely] <src> ...':
    'Deletes files, or moves them to the trash if that is on. -r takes directories.',
  '-rmdir [--ignore-fail-on-non-empty] <dir> ...': 'Deletes empty directories.',
  '-setfacl [-R] [{-b|-k} {-m|-x <acl_spec>} <path>]|[--set <acl_spec> <path>]': 'Changes ACLs.',
  '-setfattr {-n name [-v value] | -x name} <path>': 'Sets or removes an extended attribute.',
  '-setrep [-R] [-w] <rep> <path> ...': 'Sets the number of replicas. -w waits for them.',
  '-stat [format] <path> ...':
    'Shows properties, such as %n (name), %b (bytes), %r (replicas) and %y (time).',
  '-tail [-f] [-s <sleep interval>] <file>': 'Shows the last 1,024 bytes.',
  '-test -[defswrz] <path>':
    'Ends with 0 if the path exists (-e), is a directory (-d), a file (-f) or empty (-z).',
  '-text [-ignoreCrc] <src> ...': 'The same as -cat here.',
  '-touch [-a] [-m] [-t TIMESTAMP (yyyyMMdd:HHmmss) ] [-c] <path> ...':
    'Sets the times of files, and makes those that are missing.',
  '-touchz <path> ...': 'Makes empty files.',
  '-truncate [-w] <length> <path> ...': 'Cuts files to a length. -w waits until that is done.',
  '-usage [cmd ...]': 'Shows only the synopsis.',
});

const LIST = `${HEAD}\n${[...COMMANDS.values()].map(({ synopsis }) => `\t[${synopsis}]\n`).join('')}`;

/** `Usage: hadoop fs [generic options] -rmdir …`; undefined if there is no such command. */
export function usageOf(name: string): string | undefined {
  const command = COMMANDS.get(name);
  return command && `${HEAD} ${command.synopsis}\n`;
}

export function usageOfAll(): string {
  return `${LIST}\n${GENERIC_USAGE}`;
}

export function helpOf(name: string): string | undefined {
  const command = COMMANDS.get(name);
  return command && `${command.synopsis} :\n  ${command.about}\n`;
}

export function helpOfAll(): string {
  return `${LIST}\n${[...COMMANDS.keys()].map(helpOf).join('\n')}\n${GENERIC_USAGE}`;
}
