// The timeout budget of a shop request, and the circuit breaker.

import { noResponse, type Transport } from './http'
import { type ApiResponse, explain, refused, type Request, succeeded } from './wire'

export type Log = (level: 'warn' | 'error', text: string) => void

const failuresBeforePause = 3
const firstPauseMillis = 1000

/** The cached responses and elapsed time of one shop request. */
interface Scope {
  millisLeft: number
  /** The latest request per subject. */
  newest: Map<string, { question: string; answer: Promise<ApiResponse> }>
}

export class CircuitBreaker {
  private readonly scopes = new WeakMap<object, Scope>()
  private failures = 0
  private pausedUntil = 0

  constructor(
    private readonly transport: Transport,
    private readonly settings: { timeoutMs: number; pauseMs: number; now: () => number; log: Log },
  ) {}

  /**
   * `subject` identifies the reservation. Only its latest response is cached, because each request replaces the reservation.
   * Subjects with the suffix `:end` release it, and are sent again after it is renewed.
   */
  request(request: Request, subject: string, owner: object): Promise<ApiResponse> {
    const scope: Scope = this.scopes.get(owner) ?? { millisLeft: this.settings.timeoutMs, newest: new Map() }
    this.scopes.set(owner, scope)
    const query = JSON.stringify(request)
    const known = scope.newest.get(subject)
    if (known?.question === query) return known.answer
    for (const older of scope.newest.keys()) {
      if (older.startsWith(`${subject}:end`)) scope.newest.delete(older)
    }
    const response = this.send(request, scope)
    scope.newest.set(subject, { question: query, answer: response })
    return response
  }

  private async send(request: Request, scope: Scope): Promise<ApiResponse> {
    const { now, log } = this.settings
    if (now() < this.pausedUntil) return noResponse('Request skipped after repeated failures.', true)
    if (scope.millisLeft < 1) return noResponse('Request skipped: the timeout is used up.', true)
    const failuresBefore = this.failures
    // After a pause, one request probes Scrip while the others keep failing fast.
    this.pause()
    const allowed = scope.millisLeft
    const began = performance.now()
    const response = await this.transport(request, allowed)
    scope.millisLeft = Math.min(scope.millisLeft, allowed - (performance.now() - began))
    if (succeeded(response) || refused(response) || response.status === 423) {
      this.failures = 0
      this.pausedUntil = 0
      return response
    }
    scope.millisLeft = 0
    // Requests that were in flight together count as one failure.
    if (this.failures !== failuresBefore) return response
    this.failures++
    const millis = this.pause()
    log('warn', `Scrip: ${explain(response)} Carts use their last quote${millis > 0 ? `; the next attempt is in ${millis / 1000} s` : ''}.`)
    return response
  }

  /** Opens the circuit if there have been enough failures, and returns for how long. */
  private pause(): number {
    if (this.failures < failuresBeforePause) return 0
    const millis = Math.min(firstPauseMillis * 2 ** (this.failures - failuresBeforePause), this.settings.pauseMs)
    this.pausedUntil = this.settings.now() + millis
    return millis
  }
}
