// The responses of /admin/scrip. Amounts are in major units, as elsewhere in Medusa.

import type { Connection, Description, Progress } from '../connector'

export type Overview = { off: string } | {
  off?: undefined
  connection: Connection
  outbox: { waiting: number; problems: number; orders: { id: string; number: string; state: Description['state']; problem: string }[] }
  /** Absent until the history import starts. */
  history?: Progress
}

export interface OrderView extends Pick<Description, 'problem' | 'codes' | 'cards'> {
  state: Description['state'] | 'unknown'
  currency: string
}

export interface BeyondLimit {
  total: number
  entries: { id: string; order: string; code: string; currency: string; amount: number; message: string; soldAt: string }[]
}
