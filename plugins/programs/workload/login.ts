/** Logs the clients of one workload process in. They share a session, and renew it when the service rejects it. */

import { type LoginPlan, parseIfJson, withoutMiddle } from '../../../core/plugin/guest.ts';
import type { System } from '../../../core/plugin/index.ts';
import { fieldAt } from './read-values.ts';
import { type Answer, type Session, send, type Target } from './send.ts';

/** An application with a form redirects to it. */
const REJECTIONS = [302, 303, 307, 401, 403];
const MAX_QUOTED_LENGTH = 200;
/** A shorter value, such as `ok` or `en`, is no credential. */
const MIN_SECRET_LENGTH = 8;

type NoAnswer = Extract<Answer, { why: string }>;

export class Login {
  private session: Session | undefined;
  /** The tokens and the values of the cookies of all sessions so far. */
  private readonly secrets = new Set<string>();

  constructor(
    private readonly sys: System,
    private readonly plan: LoginPlan,
  ) {}

  /** If the login fails, the operation is not sent, and ends with the login's error. */
  async open(target: Target): Promise<Session | NoAnswer> {
    const session = this.session ?? (await this.logIn(target));
    if ('why' in session) return session;

    this.session = session;
    for (const secret of [
      session.token,
      ...session.cookies.map((text) => text.replace(/^.*?=/, '')),
    ])
      if (secret.length >= MIN_SECRET_LENGTH) this.secrets.add(secret);
    return session;
  }

  /** A response may echo what it has rejected. */
  withoutSecrets(text: string): string {
    return [...this.secrets].reduce((masked, secret) => masked.replaceAll(secret, '***'), text);
  }

  onFailure(answer: Answer): void {
    if ('code' in answer && REJECTIONS.includes(answer.code)) this.session = undefined;
  }

  private async logIn(target: Target): Promise<Session | NoAnswer> {
    const { output: field, run } = this.plan;
    const answer = await send(this.sys, this.plan, {}, target);
    if ('why' in answer) return { ...answer, why: `login: ${answer.why}`, wasSent: false };

    const { code, text, errors, cookies = [] } = answer;
    const status = `${run === undefined ? 'status' : 'exit code'} ${code} from the login`;
    if (run === undefined ? code >= 400 : code !== 0) {
      const said = withoutMiddle((errors || text).trim().replace(/\s+/g, ' '), MAX_QUOTED_LENGTH);
      return { why: `${status}: ${said}`, wasSent: false };
    }

    const token = field === undefined ? text.trim() : fieldAt(parseIfJson(text), field);
    if (token !== undefined) return { token: String(token), cookies };
    return { why: `${status}, without the field ${field}`, wasSent: false };
  }
}
