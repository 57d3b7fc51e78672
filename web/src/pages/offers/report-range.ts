import type { Campaign } from '../../api/client'
import { reportDaysMax } from '../../api/constants'
import { dayAfter, instantOf, wallAt, type Wall } from '../../zone'

/** A report query. from and to are dates for days and months, and timestamps otherwise. to defaults to now. */
export type Range = { interval: 'minute' | 'hour' | 'day' | 'month'; from: string; to?: string }
export type Preset = 'sale' | '1h' | '24h' | '7d' | '30d' | 'all'

const minute = 60_000
const hour = 60 * minute
const day = 24 * hour
const hourlyMax = 3 * day

const timestamp = (at: number) => new Date(at).toISOString()
const dateInterval = (from: string, to: string) => (Date.parse(to) - Date.parse(from) < reportDaysMax * day ? 'day' : 'month')

/** Returns the range [from, until) at the finest interval that keeps a chart legible. */
function between(from: number, until: number, zone: string): Range {
  if (until - from <= hourlyMax) return { interval: until - from <= 6 * hour ? 'minute' : 'hour', from: timestamp(from), to: timestamp(until) }
  const [first, last] = [wallAt(from, zone).date, wallAt(until - 1, zone).date]
  return { interval: dateInterval(first, last), from: first, to: last }
}

/** Returns the preset ranges of a campaign. A short sale that has started gets its own dates instead of 30 days. */
export function presetsOf(c: Pick<Campaign, 'created_at' | 'start_date' | 'expiration_date'>, zone: string, now: number): Map<Preset, Range> {
  const start = Date.parse(c.start_date && c.start_date > c.created_at ? c.start_date : c.created_at)
  const end = c.expiration_date ? Date.parse(c.expiration_date) : Infinity
  const [firstDay, today] = [wallAt(start, zone).date, wallAt(now, zone).date]
  const [week, month] = [dayAfter(today, -6), dayAfter(today, -29)]
  const presets = new Map<Preset, Range>()
  if (start <= now && start < end && end - start <= hourlyMax) presets.set('sale', between(start, end, zone))
  presets.set('1h', { interval: 'minute', from: timestamp(now - (now % minute) - hour) })
  presets.set('24h', { interval: 'hour', from: timestamp(now - (now % hour) - day) })
  presets.set('7d', { interval: 'day', from: week })
  if (firstDay < month && !presets.has('sale')) presets.set('30d', { interval: 'day', from: month })
  presets.set('all', { interval: dateInterval(firstDay, today), from: firstDay < week ? firstDay : week })
  return presets
}

/** Encodes a custom range for the URL, in the project's time zone. */
export const customParam = (from: Wall, to: Wall) => `${from.date}T${from.time}_${to.date}T${to.time}`

/** Decodes customParam. It returns undefined for an invalid or empty range. */
export function parseCustom(param: string, zone: string): { from: Wall; to: Wall; range: Range } | undefined {
  const [fromDate = '', fromTime = '', toDate = '', toTime = ''] = param.split(/[T_]/)
  const [from, to] = [{ date: fromDate, time: fromTime }, { date: toDate, time: toTime }]
  const [start, end] = [instantOf(from, zone), instantOf(to, zone)]
  return start && end && start < end ? { from, to, range: between(Date.parse(start), Date.parse(end), zone) } : undefined
}
