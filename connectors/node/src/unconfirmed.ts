// A validation that timed out may still have reserved its codes. They are released in the
// background, so that a cart that never received a code does not keep it from other customers.

import type { Transport } from './http'
import type { Log } from './circuit-breaker'
import { endReservation, folded, messageOf, refused, sameCode, succeeded } from './wire'

export interface Reservation {
  cartId: string
  session: string
  code: string
}

interface Settings {
  codesInUse: (cartId: string) => Promise<string[]>
  now: () => number
  log: Log
}

// Also the minimum age of an entry, so that the release does not overtake the slow validation.
const intervalMillis = 1000
const requestMillisMax = 5000
// Reservations beyond this number are left to expire.
const entriesMax = 10_000

const keyOf = ({ session, code }: Reservation) => JSON.stringify([session, folded(code)])

export class UnconfirmedReservations {
  private readonly entries = new Map<string, Reservation & { since: number }>()
  private timer?: NodeJS.Timeout

  constructor(private readonly send: Transport, private readonly settings: Settings) {}

  add(reservation: Reservation): void {
    if (this.entries.size < entriesMax) this.entries.set(keyOf(reservation), { ...reservation, since: this.settings.now() })
    this.schedule()
  }

  /** Returns whether the reservation was waiting to be released. */
  remove(reservation: Reservation): boolean {
    return this.entries.delete(keyOf(reservation))
  }

  private schedule(): void {
    if (this.timer || this.entries.size === 0) return
    this.timer = setTimeout(async () => {
      await this.release()
      this.timer = undefined
      this.schedule()
    }, intervalMillis).unref()
  }

  private async release(): Promise<void> {
    const { codesInUse, now, log } = this.settings
    for (const [key, entry] of this.entries) {
      if (now() - entry.since < intervalMillis) continue
      const current = () => this.entries.get(key) === entry
      try {
        // Another process may have obtained the code for this cart in the meantime.
        const inUse = (await codesInUse(entry.cartId)).some((code) => sameCode(code, entry.code))
        if (!inUse && current()) {
          const response = await this.send(endReservation(entry.session, entry.code), requestMillisMax)
          if (!succeeded(response) && !refused(response)) return
        }
      } catch (error) {
        log('error', `Scrip: could not read cart ${entry.cartId}, so its reservation is left to expire: ${messageOf(error)}.`)
      }
      if (current()) this.entries.delete(key)
    }
  }
}
