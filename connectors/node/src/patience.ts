// The timeout budget of a shop request, and the circuit breaker.

import { silence, type Transport } from './http'
import { type Answer, explain, refused, type Request, succeeded } from './wire'

export type Log = (level: 'warn' | 'error', text: string) => void

const failuresBeforePause = 3
const firstPauseMillis = 1000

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
    const { now, log } = this.settings
    if (now() < this.pausedUntil) return silence('Request skipped after repeated failures.', true)
    if (scope.millisLeft < 1) return silence('Request skipped: the timeout is used up.', true)
    const failuresBefore = this.failures
    // After a pause, one request probes Scrip while the others keep failing fast.
    this.pause()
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
    // Requests that were in flight together count as one failure.
    if (this.failures !== failuresBefore) return answer
    this.failures++
    const millis = this.pause()
    log('warn', `Scrip: ${explain(answer)} Carts use their last quote${millis > 0 ? `; the next attempt is in ${millis / 1000} s` : ''}.`)
    return answer
  }

  /** Opens the circuit if there have been enough failures, and returns for how long. */
  private pause(): number {
    if (this.failures < failuresBeforePause) return 0
    const millis = Math.min(firstPauseMillis * 2 ** (this.failures - failuresBeforePause), this.settings.pauseMs)
    this.pausedUntil = this.settings.now() + millis
    return millis
  }
}
