import { expect, test } from 'vitest';
import { planned, statefulSet } from './planned.ts';

function ensemble(start: number, replicas: number) {
  const servers = Array.from({ length: replicas }, (_, at) => start + at).map(
    (ordinal) => `server.${ordinal + 1}=zk-${ordinal}.peers:2888:3888;2181`,
  );
  const text = statefulSet({ spec: `ordinals: { start: ${start} }`, mountPath: '/data' })[
    'zk.yaml'
  ]!;
  return {
    'zk.yaml': text
      .replace('replicas: 3', `replicas: ${replicas}`)
      .replace('example/zookeeper:1', 'zookeeper:3.8.4')
      .replace(/command: .*/, `env: [{ name: ZOO_SERVERS, value: "${servers.join(' ')}" }]`),
  };
}

test.each([
  [0, 3, 4],
  [5, 3, 4],
  [5, 4, 3],
])('a StatefulSet whose ordinals start at %i is scaled from %i to %i', async (start, from, to) => {
  const { script } = await planned(ensemble(start, from), ensemble(start, to));
  expect(script.match(/--replicas=\d+/g)).toEqual([`--replicas=${to}`]);
});

test('a StatefulSet whose first ordinal changes is not scaled', async () => {
  const { script } = await planned(ensemble(1, 3), ensemble(2, 3));
  expect(script).not.toContain('--replicas');
  expect(script).toContain('Remove the pod zk-1');
});

test.each([
  ['its first ordinal', ensemble(2, 3), 'adds zk-4 and removes zk-1 now'],
  ['its size', ensemble(1, 4), 'adds zk-4 now'],
])('if NEW changes %s, the runbook warns before it applies NEW', async (_, next, warning) => {
  const { plan } = await planned(ensemble(1, 3), next);
  const typed = plan.steps.flatMap((step) => step.typed);
  const first = typed.find(({ run }) => run?.startsWith('kubectl apply -f "${NEW'));
  expect(first?.note).toContain(warning);
});

test('if NEW adds a pod, a rollback warns before it applies OLD', async () => {
  const { plan } = await planned(ensemble(1, 3), ensemble(1, 4));
  const applies = plan.rollbacks
    .flatMap(({ undoSteps }) => undoSteps.flatMap(({ typed }) => typed))
    .filter(({ run }) => run?.startsWith('kubectl apply -f "${OLD'));
  expect(applies).not.toEqual([]);
  for (const { note } of applies) expect(note).toContain('all of OLD removes zk-4');
});

test('`--accept` takes the name of a difference, and no other', async () => {
  const { changes } = await planned(statefulSet({}), statefulSet({ flags: '--tick_time=90000' }));
  expect(() => changes({ tickTime: 'tried' })).not.toThrow();
  expect(() => changes({ tickTim: 'tried' })).toThrow('not an unknown difference');
});

test('applying NEW needs no warning if the pods stay', async () => {
  const { plan } = await planned(statefulSet({}), statefulSet({ flags: '--tick_time=3000' }));
  const applies = plan.steps.flatMap(({ typed }) =>
    typed.filter(({ run }) => run?.includes('apply')),
  );
  expect(applies.map(({ note }) => note)).toEqual([undefined]);
});
