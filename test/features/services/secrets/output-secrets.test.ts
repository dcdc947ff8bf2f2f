/** Which of the inherited variables hold secrets. */

import { expect, onTestFinished, test, vi } from 'vitest';
import type { ScenarioModel } from '../../../../core/scenario/model.ts';
import { outsideSecrets } from '../../../../features/services/secrets/output-secrets.ts';
import { stub } from '../../../support/stub.ts';

function printed(name: string, value: string): string {
  vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const scenario = stub<ScenarioModel>({ cluster: { plugins: [], hosts: [] }, timeline: [] });
  return outsideSecrets(scenario).inData(`uses ${value} now`);
}

test.each([
  ['ROUTING_KEY', 'orders.created'],
  ['ROUTING_KEY', 'orders.v2.eu-west-1a'],
  ['SONAR_PROJECT_KEY', 'com.example:k8s-orders_service'],
  ['SONAR_PROJECT_KEY', 'OrdersService'],
  ['PARTITION_KEY', 'customer42'],
  ['ISSUE_KEY', 'PROJ-1234'],
  ['SORT_KEY', 'createdAt'],
  ['BINDING_KEY', 'orders.*'],
  ['PARTITION_KEY', 'tenant#42'],
  ['OBJECT_KEY', 'reports/2024-05-01/daily.csv'],
])('%s=%s is not masked', (name, value) => {
  expect(printed(name, value)).toBe(`uses ${value} now`);
});

test.each([
  ['AWS_SECRET_ACCESS_KEY', 'made-up-words'],
  ['API_KEY', 'made-up-words'],
  ['ENCRYPTION_KEY', 'made-up-words'],
  ['SERVICE_CREDENTIALS', 'made-up-words'],
  ['RABBITMQ_ERLANG_COOKIE', 'MadeUp4712'],
  ['PAYMENT_KEY', 'MadeUp4712'],
  ['APP_KEY', '3f9a1c7-b2e4d81-99ac0f3'],
  ['PAYMENT_KEY', 'made_up_4eC39HqLyjWD'],
  ['PAYMENT_KEY', 'made_up_xQeCHqLyjWDarjtTzdpdcK'],
  ['PAYMENT_KEY', '0b5e7c1a-3f2d-4c8e-9a6b-7d1f0e2c4b8a'],
  ['PAYMENT_KEY', 'made#up!'],
])('%s=%s is masked', (name, value) => {
  expect(printed(name, value)).toBe('uses … now');
});
