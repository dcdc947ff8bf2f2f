/** The script with which the directory of a run repeats that run, wherever it has been moved. */

import { dirname } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import { singleQuoted } from '../../../core/plugin/values/shell-words.ts';
import { packageVersion } from '../../../core/scenario/version.ts';
import { RERUN_LOGS, SCENARIO_DIRECTORY } from './layout.ts';
import type { ProjectCopy } from './scenario-files.ts';

const USUAL_MODE = 0o644;

/**
 * The script restores the files below the current directory, so that they find the `node_modules` above it. It does
 * not call `npx`, which would download whichever package has the name.
 * @param runArguments what follows `quorate run`, with paths relative to the copy's root
 */
export function formatRerunScript(
  { files, forms, directories, images }: ProjectCopy,
  runArguments: readonly string[],
): string {
  const restoring = [
    ...unique(directories).map((path) => `mkdir -p ${quoted(`./${path}`)}`),
    ...files.map(({ path, storedAs, mode = USUAL_MODE }) =>
      ['restore', mode.toString(8), storedAs, `./${path}`].map(quoted).join(' '),
    ),
    ...forms.map(({ path, storedAs }) => `borrow ${quoted(`./${path}`)} ${quoted(storedAs)}`),
    // `$work` is directly below the directory in which the script was started.
    ...images.map(
      (path) =>
        `mkdir -p ${quoted(dirname(`./${path}`))}; ln -s "$work"/${quoted(`../${path}`)} ${quoted(`./${path}`)}`,
    ),
  ];

  return `#!/bin/sh
# Runs this test again, and saves its logs in ./${RERUN_LOGS}. Any arguments are passed to \`quorate run\`.
# It runs the commands in ${SCENARIO_DIRECTORY} on your machine, so read those files first.
set -e

quorate=$(PATH=$PWD/node_modules/.bin:$PATH; command -v "\${QUORATE:-quorate}") || {
  echo "Install Quorate ${packageVersion()} or later here or on the PATH, or set QUORATE to its path." >&2
  exit 2
}
case $quorate in /*) ;; *) quorate=$PWD/$quorate ;; esac

copies=$(CDPATH='' cd "$(dirname "$0")/${SCENARIO_DIRECTORY}" && pwd)
logs=$PWD/${RERUN_LOGS}
work=$(mktemp -d "$PWD/.quorate-rerun.XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
cd "$work"

restore() { mkdir -p "$(dirname "$3")"; cp "$copies/$2" "$3"; chmod "$1" "$3"; }
borrow() {
  [ -f "../$1" ] || { echo "This test needs $1. Start it in the directory that has that file, or fill in $copies/$2." >&2; exit 2; }
  mkdir -p "$(dirname "$1")"; cp "../$1" "$1"
}
${restoring.join('\n')}

"$quorate" run ${runArguments.map(quoted).join(' ')} --no-config --keep-logs "$logs" "$@"
`;
}

/** Uses only the quoting that every `sh` knows. */
function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : singleQuoted(word);
}
