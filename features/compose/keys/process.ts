/** The keys that set up a service's process: its input, limits and privileges. */

import { unique } from '../../../core/base/util/lists.ts';
import {
  DEFAULT_CAPABILITIES,
  type ProcessSettings,
} from '../../../core/plugin/declarations/containers.ts';
import type { ComposeField } from '../fields/field.ts';
import { bytesOf, isTrue, modeOf } from './scalars.ts';

const NO_NEW_PRIVILEGES = /^no-new-privileges([:=]true)?$/;

export function readProcessSettings(service: ComposeField): ProcessSettings {
  return {
    hasInit: isTrue(service.get('init')),
    keepsInputOpen: isTrue(service.get('stdin_open')) || isTrue(service.get('tty')),
    isRootReadOnly: isTrue(service.get('read_only')),
    umask: modeOf(service.get('umask')),
    sharedMemoryBytes: bytesOf(service.get('shm_size')),
    addedGroups: service.get('group_add').texts,
    capabilities: keptCapabilities(service),
    forbidsNewPrivileges: service
      .get('security_opt')
      .texts.some((text) => NO_NEW_PRIVILEGES.test(text)),
    limits: service.get('ulimits').entries.map(([name, limit]) => ({
      name,
      soft: Number(limit.text ?? limit.get('soft').text),
      hard: Number(limit.text ?? limit.get('hard').text),
    })),
  };
}

/** The items of `security_opt` that confine the process, by a profile or a label. */
export function readConfinements(service: ComposeField): string[] {
  const liftsOne = /^no-new-privileges|[:=](unconfined|disable)$/;
  return service.get('security_opt').texts.filter((text) => !liftsOne.test(text));
}

/** Those of `cap_add` that Docker does not give anyway. */
export function readExtraCapabilities(service: ComposeField): string[] {
  return capabilitiesIn(service.get('cap_add')).filter(
    (name) => !DEFAULT_CAPABILITIES.includes(name),
  );
}

/** Of Docker's default set. `cap_add` wins over `cap_drop`. */
function keptCapabilities(service: ComposeField): string[] | undefined {
  const [added, dropped] = [
    capabilitiesIn(service.get('cap_add')),
    capabilitiesIn(service.get('cap_drop')),
  ];
  if (dropped.length === 0) return undefined;

  const isDropped = (name: string) => dropped.includes('all') || dropped.includes(name);
  return DEFAULT_CAPABILITIES.filter((name) => added.includes(name) || !isDropped(name));
}

function capabilitiesIn({ texts }: ComposeField): string[] {
  return unique(texts.map((text) => text.toLowerCase().replace(/^cap_/, '')));
}
