// How long a checkout waits for Scrip, and when it does not ask at all.

import { silence, type Transport } from './http'
import { type Answer, explain, refused, type Request, succeeded } from './wire'

export type Log = (level: 'warn' | 'error', text: string) => void

// One failure is an accident. After three in a row each further question would only make a customer wait.
const failuresBeforePause = 3

/** What one request of the shop has asked and waited. */
interface Scope {
  millisLeft: number
  /** The newest question of each subject. */
  newest: Map<string, { question: string; answer: Promise<Answer> }>
}

export class Patience {
  private readonly scopes = new WeakMap<object, Scope>()
  private failures = 0
  private pausedUntil = 0

  constructor(
    private readonly transport: Transport,
    private readonly settings: { timeoutMs: number; pauseMs: number; now: () => number; log: Log },
  ) {}

  /**
   * `subject` is the reservation that the request is about. Only its newest answer is used again, since each question replaces
   * what the one before has reserved. Subjects that go on with `:end` end this reservation, and are asked again after it.
   */
  ask(request: Request, subject: string, owner: object): Promise<Answer> {
    const scope: Scope = this.scopes.get(owner) ?? { millisLeft: this.settings.timeoutMs, newest: new Map() }
    this.scopes.set(owner, scope)
    const question = JSON.stringify(request)
    const known = scope.newest.get(subject)
    if (known?.question === question) return known.answer
    for (const older of scope.newest.keys()) {
      if (older.startsWith(`${subject}:end`)) scope.newest.delete(older)
    }
    const answer = this.send(request, scope)
    scope.newest.set(subject, { question, answer })
    return answer
  }

  private async send(request: Request, scope: Scope): Promise<Answer> {
    const { now, pauseMs, log } = this.settings
    if (now() < this.pausedUntil) return silence('Not asked, after several failures.', true)
    if (scope.millisLeft < 1) return silence('Not asked: this request has waited long enough.', true)
    // After a pause one question finds out whether Scrip is back. The others do not wait beside it.
    if (this.failures >= failuresBeforePause) this.pausedUntil = now() + pauseMs
    const allowed = scope.millisLeft
    const began = performance.now()
    const answer = await this.transport(request, allowed)
    scope.millisLeft = Math.min(scope.millisLeft, allowed - (performance.now() - began))
    if (succeeded(answer) || refused(answer) || answer.status === 423) {
      this.failures = 0
      this.pausedUntil = 0
      return answer
    }
    scope.millisLeft = 0
    const pause = ++this.failures >= failuresBeforePause
    if (pause) this.pausedUntil = now() + pauseMs
    log('warn', `Scrip: ${explain(answer)} Carts keep their last answer${pause ? `, and nothing is asked for ${pauseMs / 1000} s` : ''}.`)
    return answer
  }
}
