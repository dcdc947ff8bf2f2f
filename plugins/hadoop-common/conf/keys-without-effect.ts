/** Records a caveat for each configured key with which a real daemon may behave unlike the simulated one. */

import { isMissingClass, msg, type Text, UNUSED_VALUE } from '../../../core/plugin/internal.ts';
import type { HadoopProcess } from '../daemon/hadoop-process.ts';
import type { Configuration } from './configuration.ts';
import { noteOverflows } from './overflows.ts';
import { factOf, isHarmless, isSimulatedValue } from './undeclared-keys.ts';
import { readList } from './values.ts';

const CLASS_NAME = /^([a-z]\w*\.){2,}[A-Z][\w$]*$/;
const APACHE_CLASS = /^org\.apache\.(hadoop|zookeeper)\./;

export function noteKeysWithoutEffect({ conf, sys }: Pick<HadoopProcess, 'conf' | 'sys'>): void {
  noteOverflows({ conf, sys });
  for (const [name, written] of conf.written()) {
    const value = written.trim();
    // Skip default values, and values that `quorate assess` dropped, because it reports those keys itself.
    if (value === UNUSED_VALUE || value === conf.about(name).usual) continue;
    const what = differenceOf(conf, name, value);
    if (what === undefined || factOf(name, 'bearsOn') === 'other-program') continue;
    sys.caveat({ notModelled: name, what, isProperty: true });
  }
}

/** Notes the keys that other simulated programs use, but not this daemon or the clients that share its files. */
export function noteIgnoredKeys(
  { conf, sys }: Pick<HadoopProcess, 'conf' | 'sys'>,
  role: string,
): void {
  for (const [name, value] of conf.written()) {
    const { declared, usual } = conf.about(name);
    const readers = declared?.ignoredBy ?? [];
    // The daemons that read the same property note it for their clients.
    const noting = readers.includes('clients') ? (declared?.readBy ?? []) : readers;
    if (value.trim() === usual || !noting.some((reader) => reader === role)) continue;
    const what = msg`[ignored-by-readers] the simulation ignores it in ${readers.join(', ')}`;
    sys.caveat({ notModelled: name, what, isMinor: true });
  }
}

function differenceOf(conf: Configuration, name: string, value: string): Text | undefined {
  const { declared, usual = '' } = conf.about(name);
  const isIgnored = conf.isWithoutEffect(name);
  if (isIgnored && isSimulatedValue(name, value)) return undefined;

  const mayBeMissing = (item: string) => {
    if (declared?.classes)
      return !declared.classes.includes(item) && !isMissingClass(item, declared.classes);
    if (isIgnored) return !factOf(name, 'classes')?.includes(item);
    return !APACHE_CLASS.test(item) && conf.isKnown(name);
  };

  const unknownClass = readList(value).find(
    (item) => CLASS_NAME.test(item) && !readList(usual).includes(item) && mayBeMissing(item),
  );
  if (unknownClass !== undefined)
    return msg`[ends-without-class] the simulation does not load ${unknownClass}, but the real daemon does, and exits if it is missing`;

  const differs = isIgnored ? !isHarmless(name) : declared?.unmodelledClasses?.includes(value);
  if (!differs) return undefined;
  return msg`[real-daemon-may-notice] the real daemon may behave differently, including how it detects or survives a failure`;
}
