/** Finds the commands of a script that write configuration, beyond filling in placeholders, and copying or mounting files. */

import { posix } from 'node:path';
import { fileGeneratedFromTemplate, onlyFillsPlaceholders, plainScript } from '../placeholders.ts';
import type { PluginCatalog } from '../systems.ts';
import { asPlainCommands } from './container-runs.ts';

/** Keywords and wrappers before the actual program, as in `then sudo bash -c "`. */
const PREFIXES =
  /^(?:(?:if|elif|then|else|do|while|until|!|\{|\(|RUN|sudo|exec|export|local|readonly|(?:\S*\/)?(?:ba)?sh(?: +-\w+)*)\s+["']?)+/;
/** The words before a command that runs in a container, whose name is captured: `docker exec -d NAME `. */
export const IN_CONTAINER = String.raw`(?:docker|podman|kubectl)\b[^\n;&|]*? exec +(?:(?:-[uewnc]|--user|--env|--workdir) +\S+ +|-\S+ +)*([^\s-]\S*) +(?:-- +)?`;
const BY_SSH = String.raw`ssh +(?:-[ilop] +\S+ +|-\S+ +)*[^\s-]\S* +`;
/** The prefix of a command that runs in a container or over SSH. It also reduces `docker cp` to `cp`. */
const REMOTE_PREFIX = new RegExp(`^(?:${IN_CONTAINER}|${BY_SSH}|(?:docker|kubectl) +(?=cp ))["']?`);
/** Commands that only mention a file: the usual names of functions that print, and the making of a ConfigMap. */
const MENTIONS = /^((log|print)(_\w+)?|info|warn|error|die|kubectl .*create (configmap|cm)) /;
/** Commands that change no text of a file that they are given. */
const READERS =
  /^(\[\[?|test|cat|echo|printf|grep|egrep|awk|cut|head|tailf?|less|more|cmp|md5sum|sha256sum|wc|ls|stat|diff|for|case|chown|chmod|chgrp|touch|mkdir|rm|dos2unix|dirname|java|ENV|ARG|CMD|ENTRYPOINT|VOLUME|WORKDIR)$/;
const COPIERS = /^(cp|mv|ln|mount|scp|rsync|install|COPY|ADD)$/;
const REDIRECT = /(?<![<&\d])\d?>>?\s*("[^"]*"|[^\s;&|]+)/g;
/** Commands that set one key, which is captured: `echo KEY=… >>`, `addProperty FILE KEY …`, and `sed s/KEY=…/KEY=…/`. */
const SETS_KEY = [
  /^echo +["']?([\w.-]+)=[^\\$`]*>>[^>]*$/,
  /^\w*[pP]roperty +\S+ +["']?([\w.-]+)["']? +\S+$/,
  /^sed +-i +["']s([/|@])\^?#?([\w.-]+)=[^\\$`;]*?\1\2=[^\\$`;]*?\1g?["'] +\S+$/,
];
const ASSIGNMENT = /(?:^|\s)([A-Za-z_]\w*)=(\S*)/g;
const COMMAND_SUBSTITUTION = /^["']?(\$\(|`)/;
const SIMPLE_COMMAND = /(?:\bsed\b(?:"[^"\n]*"|'[^'\n]*'|[^;&|\n])*|[^;&|\n])+/g;

/**
 * Returns the name of the first configuration file in which the script can change what is simulated, as in `zoo.cfg`.
 * @param isReplaced whether something else later replaces what the script has written to a file
 */
export function editedFile(
  script: string,
  systems: PluginCatalog,
  isReplaced: (file: string, laterCommands: readonly string[]) => boolean = () => false,
): string | undefined {
  const filesWithKeys = [...systems.files.keys()].filter((name) => systems.hasKeys(name));
  const names = [...filesWithKeys, ...systems.otherNames.keys()].join('|').replaceAll('.', '\\.');
  // A known file name or `${NAME}-site.xml`. It matches in `zoo.cfg.dynamic`, but not in `zoo.cfg.bak`.
  const confFileName = new RegExp(
    `(?:${names}|\\$\\{?\\w+\\}?-site\\.xml)(?![\\w-]|\\.(?!dynamic))`,
  );

  /** Variables whose value is the path of such a file. */
  const fileByVariable = new Map<string, string>();
  const fileIn = (text: string) =>
    confFileName.exec(text)?.[0] ??
    [...text.matchAll(/\$\{?(\w+)/g)].flatMap(([, name = '']) => fileByVariable.get(name) ?? [])[0];
  const commands = splitCommands(systems.withoutKnownEdits(plainScript(script)));
  for (const command of commands) {
    for (const [, name = '', value = ''] of command.matchAll(ASSIGNMENT)) {
      const file = COMMAND_SUBSTITUTION.test(value) ? undefined : fileIn(value);
      if (file) fileByVariable.set(name, file);
    }
  }

  const edit = commands.find((command, at) => {
    const file = fileIn(command);
    if (!file || !isEdit(command, fileIn, systems)) return false;
    const key = SETS_KEY.map((shape) => shape.exec(command)?.at(-1)).find(Boolean);
    if (key && systems.hasKeys(file) && !systems.isSimulated(file, key)) return false;
    // One command may name several files.
    const files = command.match(new RegExp(confFileName, 'g')) ?? [file];
    return !files.every((name) => isReplaced(name, commands.slice(at + 1)));
  });
  return edit && fileIn(edit);
}

/** Splits at the shell's operators. Quotes protect only those of `sed`, since other quoted text may be a script. */
function splitCommands(script: string): string[] {
  const commands = script.match(SIMPLE_COMMAND) ?? [];
  return commands
    .map((command) =>
      command.trim().replace(PREFIXES, '').replace(REMOTE_PREFIX, '').replace(PREFIXES, ''),
    )
    .flatMap(asPlainCommands)
    .map((command) => command.replace(PREFIXES, ''));
}

/**
 * Whether a command that names a configuration file may change its text. Filling in placeholders does not count, nor
 * does copying the file or its template into place. A redirection into the file does, as do `sed -i` and a copy from an
 * unrelated name. An unknown program is assumed to edit the file that it is given.
 */
function isEdit(
  command: string,
  fileIn: (text: string) => string | undefined,
  systems: PluginCatalog,
): boolean {
  const isConf = (text: string) => fileIn(text) !== undefined;
  const words = command.replace(REDIRECT, '').replace(/["']/g, '').trim().split(/\s+/);
  const program = posix.basename(words[0]!);
  if (program === 'envsubst' || (program === 'sed' && onlyFillsPlaceholders(command))) return false;
  if ([...command.matchAll(REDIRECT)].some(([, target = '']) => isConf(target))) return true;

  const isCallInOtherLanguage = /^[\w.]+\(/.test(words[0]!);
  if (isCallInOtherLanguage) return true;
  if (!isConf(words.slice(1).join(' ')) || /^\w+=/.test(words[0]!)) return false;
  if (COPIERS.test(program)) {
    const [from = '', to = ''] = words.slice(-2).map((word) => posix.basename(word));
    const isSame =
      from.includes(to) || fileIn(from) === to || fileGeneratedFromTemplate(systems, from) === to;
    return isConf(to) && !isSame;
  }
  if (program === 'sed') return words.some((word) => /^(-\w*i|--in-place)/.test(word));
  return !READERS.test(program) && !MENTIONS.test(command) && !systems.launchers.includes(program);
}
