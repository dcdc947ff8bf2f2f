/** Formats the notes about settings with which a run has another verdict. */

import { msg, type Text } from '../../core/base/errors/message.ts';
import type { DecisiveSync, ScenarioResult, TunedSetting } from '../../core/result/result.ts';
import { formatHosts } from './roles.ts';

export function describeDecisiveSettings({
  decisiveSyncs = [],
  helpfulTuning,
}: Pick<ScenarioResult, 'decisiveSyncs' | 'helpfulTuning'>): Text[] {
  const notes = decisiveSyncs.map(describeDecisiveSync);
  if (!helpfulTuning) return notes;

  const settings = helpfulTuning.map(formatSetting).join(', ');
  notes.push(msg`[tuning-helps] this run passes if the cluster has ${settings}`);
  if (helpfulTuning.some((setting) => 'unreachable' in setting))
    notes.push(
      msg`[neighbour-is-a-fact] \`unreachable\` describes your network, and is not a Hadoop property. Set it only if a connection to a powered-off host fails there with "No route to host"`,
    );
  return notes;
}

/** As the user would write it in the cluster. */
function formatSetting(setting: TunedSetting): string {
  return 'key' in setting
    ? `\`${setting.file}: { ${setting.key}: ${setting.value} }\``
    : `\`network: { unreachable: ${setting.unreachable} }\``;
}

function describeDecisiveSync({ key, isSynced, hosts }: DecisiveSync): Text {
  const where = formatHosts(hosts);
  return isSynced
    ? msg`[sync-saved-data] this run passes only because \`${key}\` is true; with false, the power failure loses data on ${where}, and the run fails`
    : msg`[no-sync-lost-data] the power failure lost data on ${where} because \`${key}\` is false; with true, this run passes`;
}
