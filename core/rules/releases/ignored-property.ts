/**
 * The user has set a property that can change the result on a real cluster, and the simulation ignores it. A property
 * that has its default, or affects only speed, memory, logs or metrics, is not observed.
 *
 * Decided in core/runner/verdict/caveat-notes.ts and core/scenario/validate/suspect-names.ts.
 */

import { formatList } from '../../plugin/values/problem.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'properties-ignored': { names: readonly string[]; mayCauseFailure?: boolean };
  }
}

export const ignoredProperty: Rule = {
  code: 'check/ignored-property',
  effect: 'doubts',
  message: 'the simulation ignores {properties}, so a real cluster may give another result',
  hint: 'Remove what the test does not need. To accept the risk, add `without: { warning: check/ignored-property, because: … }` to the cluster.',
  judge: {
    'properties-ignored': ({ names, mayCauseFailure }) => ({
      facts: { properties: formatList(names) },
      mayCauseFailure,
    }),
  },
};

export function examples(): Example[] {
  const withProperty = (property: string) => `
    cluster: { extends: quorate/zookeeper, conf: { zoo.cfg: { ${property} } } }
    timeline:
      - { expect: { cluster: led } }
  `;
  return [
    {
      shows: 'real servers would need a JAAS file',
      scenario: withProperty('quorum.auth.enableSasl: true'),
      gives: { says: 'ignores `quorum.auth.enableSasl`' },
    },
    {
      shows: 'the property has its default',
      scenario: withProperty('tcpKeepAlive: false'),
      gives: 'nothing',
    },
    {
      shows: 'it affects only a log',
      scenario: withProperty('audit.enable: true'),
      gives: 'nothing',
    },
  ];
}
