/** The Stat of a znode with the names and values that `stat` of zkCli.sh prints. */

import { english, type Text } from '../../../core/base/errors/message.ts';

type Facts = Readonly<Record<string, Text>>;

const hex = (value: string) => `0x${BigInt(value).toString(16)}`;
const date = (value: string) => new Date(Number(value)).toUTCString().replace(' GMT', ' UTC');
const unchanged = (value: string) => value;

/** Field -> its label and its formatter, in the order of `stat`. */
const FIELDS: Readonly<Record<string, readonly [string, (value: string) => string]>> = {
  czxid: ['cZxid', hex],
  ctime: ['ctime', date],
  mzxid: ['mZxid', hex],
  mtime: ['mtime', date],
  pzxid: ['pZxid', hex],
  cversion: ['cversion', unchanged],
  version: ['dataVersion', unchanged],
  aversion: ['aclVersion', unchanged],
  ephemeralOwner: ['ephemeralOwner', hex],
  dataLength: ['dataLength', unchanged],
  numChildren: ['numChildren', unchanged],
};

export function formatZnodeStat(facts: Facts): Facts {
  const statFields = Object.entries(FIELDS).flatMap(([field, [name, format]]) => {
    const value = facts[field];
    return value === undefined ? [] : [[name, format(english(value))]];
  });
  const otherFields = Object.entries(facts).filter(([field]) => !(field in FIELDS));
  return Object.fromEntries([...statFields, ...otherFields]);
}
