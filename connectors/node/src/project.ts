// The project's settings that decide how orders are reported.

import type { Scrip } from './scrip'
import { succeeded } from './wire'

const cacheMillis = 60_000

export class Project {
  private cached?: { pays: boolean; until: number }

  constructor(private readonly scrip: Scrip) {}

  /** Reports whether a redemption can pay its order. Without dated defaults, Scrip would only store the status. */
  async paysInRedemption(timeoutMs: number): Promise<boolean> {
    const now = this.scrip.now()
    if (this.cached && now < this.cached.until) return this.cached.pays

    // A separate request pays the order in every project.
    const response = await this.scrip.send({ method: 'GET', path: '/v1/project' }, timeoutMs)
    if (!succeeded(response)) return false

    this.cached = { pays: /^\d{4}-\d{2}$/.test(String(response.body.defaults)), until: now + cacheMillis }

    return this.cached.pays
  }
}
