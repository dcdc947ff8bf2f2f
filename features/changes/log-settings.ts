/** Judges changes of log levels and of the size of log files, in the files of Log4j and Logback, and in variables. */

import { unique } from '../../core/base/util/lists.ts';
import type { Logging } from '../../core/plugin/declarations/procedure.ts';
import { MAX_FACTOR } from '../../core/plugin/keys/amounts.ts';
import { lastOfEach, readProperties } from '../../core/stdlib/formats/properties.ts';
import type { DifferenceJudgement } from './judgement.ts';
import { dockerBytes } from './sizes.ts';

/** From the most to the least verbose. A level's rank is its index. */
const LEVELS = ['ALL', 'TRACE', 'DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL', 'OFF'];
const UNKNOWN_RANK = -1;
/** The name of a key, a property or a variable that sets a level. */
const SETS_LEVEL = /^log4j\.(logger|category)\.|(logger|\.level|loglevel|threshold)$/i;
const SETS_SIZE = /max(filesize|backupindex)$/i;
/** Matches a logger for a single class. A whole package logs too much at DEBUG. */
const CLASS_LOGGER = /(\.[a-z]\w*){3,}\.[A-Z][\w$]*( |$)/;
const AUDIT = /audit|security\.?_?logger/i;
/** Log4j 2 gives each logger an id, and names it in a key of its own. */
const LOGGER_NAME_KEY = /^logger\.[^.]+\.name$/;
const XML_COMMENT = /<!--.*?-->/gs;
const LOGGER_ELEMENT = /<logger\s+name="([^"]+)"\s+level="(\w+)"\s*\/>/g;
const ROOT_LEVEL = /<root\s+level="(\w+)"/g;
const PROPERTY_ELEMENT = /<property\s+name="([^"]+)"\s+value="([^"]*)"\s*\/>/g;

const unknown = (why: string, check: string): DifferenceJudgement => ({
  is: 'unknown',
  why,
  check,
});
const HARMLESS: DifferenceJudgement = {
  is: 'harmless',
  why: 'it changes only how much is logged or kept',
};
const MORE_THAN_LEVEL = unknown(
  'more than a log level changes, and a daemon with a wrong appender or path runs without a log',
  'restart one daemon with it, and look at its log files',
);
const RESIZED = unknown(
  'the logs may fill a disk, or be gone before you need them',
  'multiply the size of the files by their number',
);
const TOO_VERBOSE = unknown(
  'a busy daemon may log so much that it slows down or fills its disk',
  'set the level in one running daemon for a minute, and watch its log grow',
);
const SILENCED = unknown(
  'the audit trail or all errors are no longer logged',
  'find out who relies on that log',
);

export function isLogFile(name: string): boolean {
  return /^(log4j2?\.properties|logback\.xml)$/.test(name);
}

/**
 * Judges a value such as `WARN,RFA`. Undefined if `name` sets no level and no size.
 * @param logger the logger's name, if `name` does not show it
 */
export function judgeLogSetting(
  name: string,
  before: string | undefined,
  after: string | undefined,
  logging: readonly Logging[],
  logger = name,
): DifferenceJudgement | undefined {
  if (SETS_SIZE.test(name)) return judgeLogSize(before, after);

  const [rootDefault] = logging.flatMap(({ rootLoggers = {} }) =>
    Object.hasOwn(rootLoggers, name) ? rootLoggers[name]! : [],
  );
  if (!rootDefault && !SETS_LEVEL.test(name)) return undefined;

  const old = parseLoggerValue(before ?? rootDefault);
  const next = parseLoggerValue(after);
  if (next.rank === UNKNOWN_RANK || next.appenders !== old.appenders) return MORE_THAN_LEVEL;

  const mayLogMore = old.rank === UNKNOWN_RANK || next.rank < old.rank;
  if (mayLogMore && isTooVerbose(next.rank, logger, logging)) return TOO_VERBOSE;

  const logsLess = next.rank > old.rank;
  const isRoot = Boolean(rootDefault) || /root|threshold/i.test(logger);
  return logsLess && isTooQuiet(next.rank, logger, isRoot) ? SILENCED : HARMLESS;
}

function judgeLogSize(before: string | undefined, after: string | undefined): DifferenceJudgement {
  const growth = dockerBytes(after) / dockerBytes(before);
  return growth <= MAX_FACTOR && growth >= 1 / MAX_FACTOR ? HARMLESS : RESIZED;
}

function parseLoggerValue(value = 'INFO'): { rank: number; appenders: string } {
  const [level = '', ...appenders] = value.split(',').map((word) => word.trim());
  return { rank: LEVELS.indexOf(level.toUpperCase()), appenders: appenders.join() };
}

function isTooVerbose(rank: number, logger: string, logging: readonly Logging[]): boolean {
  const isQuietClass =
    CLASS_LOGGER.test(logger) && !logging.some(({ busyLoggers }) => busyLoggers?.test(logger));
  return rank < LEVELS.indexOf(isQuietClass ? 'DEBUG' : 'INFO');
}

function isTooQuiet(rank: number, logger: string, isRoot: boolean): boolean {
  if (AUDIT.test(logger)) return rank > LEVELS.indexOf('INFO');
  return isRoot && rank > LEVELS.indexOf('ERROR');
}

export function judgeLogFile(
  name: string,
  before = '',
  after = '',
  logging: readonly Logging[] = [],
): DifferenceJudgement {
  const readSettings = name.endsWith('.xml') ? logbackSettings : log4jSettings;
  const oldSettings = readSettings(before);
  const newSettings = readSettings(after);

  const judgements = unique([...oldSettings.keys(), ...newSettings.keys()]).flatMap((key) => {
    const [from, to] = [oldSettings.get(key), newSettings.get(key)];
    const isName = LOGGER_NAME_KEY.test(key) && (from === undefined || to === undefined);
    if (from === to || isName) return [];
    const logger = newSettings.get(key.replace(/\.level$/, '.name'));
    return (
      judgeLogSetting(key, from, to, logging, key.endsWith('.level') ? logger : key) ??
      MORE_THAN_LEVEL
    );
  });
  // Adding or removing the whole file is never harmless.
  return before && after
    ? (judgements.find(({ is }) => is === 'unknown') ?? HARMLESS)
    : MORE_THAN_LEVEL;
}

type Settings = ReadonlyMap<string, string>;

function log4jSettings(text: string): Settings {
  return new Map(
    [...lastOfEach(readProperties(text))].map(([key, { value }]) => [key, value.trim()]),
  );
}

/** The levels and properties under the names that Log4j would give them, and all other text under the empty name. */
function logbackSettings(text: string): Settings {
  const settings = new Map<string, string>();
  const extractSetting = (key: string, value: string, remainingText = '') => {
    settings.set(key, value);
    return remainingText;
  };

  const otherText = text
    .replace(XML_COMMENT, '')
    .replace(LOGGER_ELEMENT, (_, name, level) => extractSetting(`log4j.logger.${name}`, level))
    .replace(ROOT_LEVEL, (_, level) => extractSetting('log4j.rootLogger', level, '<root'))
    .replace(PROPERTY_ELEMENT, (_, name, value) => extractSetting(name, value));
  return settings.set('', otherText.replace(/\s+/g, ' ').trim());
}
