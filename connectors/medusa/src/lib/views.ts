// The answers of /admin/scrip, as the pages for staff read them. Amounts are in units, as everywhere in Medusa.

import type { Connection, Description, Progress } from '../connector'

export type Overview = { off: string } | {
  off?: undefined
  connection: Connection
  outbox: { waiting: number; problems: number; orders: { id: string; number: string; state: Description['state']; problem: string }[] }
  /** Absent until staff have begun to bring the history along. */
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
