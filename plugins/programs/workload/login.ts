/** Logs the clients of one workload process in. They share a session, and renew it when the service rejects it. */

import { type LoginPlan, parseIfJson } from '../../../core/plugin/guest.ts';
import type { System } from '../../../core/plugin/index.ts';
import { fieldAt } from './read-values.ts';
import { type Answer, type Session, send, type Target } from './send.ts';

const REJECTIONS = [401, 403];

/** Sends a request within the session. */
export type SessionRequest = (session: Session) => Promise<Answer>;

export class Login {
  private session: Session | undefined;

  constructor(
    private readonly sys: System,
    private readonly plan: LoginPlan,
  ) {}

  /** If the login fails, the operation is not sent, and ends with the login's error. */
  async run(target: Target, request: SessionRequest): Promise<Answer> {
    const session = this.session ?? (await this.logIn(target));
    if ('why' in session) return session;

    this.session = session;
    const answer = await request(session);
    if ('code' in answer && REJECTIONS.includes(answer.code)) this.session = undefined;
    return answer;
  }

  private async logIn(target: Target): Promise<Session | Extract<Answer, { why: string }>> {
    const { output: field } = this.plan;
    // A form sets its cookie in a response that redirects.
    const answer = await send(this.sys, this.plan, {}, { ...target, followsRedirects: false });
    if ('why' in answer) return { ...answer, why: `login: ${answer.why}`, wasSent: false };

    const { code, text, cookies = [] } = answer;
    if (code >= 400) return { why: `status ${code} from the login: ${text}`, wasSent: false };

    const token = field === undefined ? text.trim() : fieldAt(parseIfJson(text), field);
    if (token !== undefined) return { token: String(token), cookies };
    return { why: `status ${code} from the login, without the field ${field}`, wasSent: false };
  }
}
