// Wall-clock dates and times in an explicit time zone, never the browser's.

import { isDay } from './days'

export type Wall = { date: string; time: string }

const wallFormat = new Map<string, Intl.DateTimeFormat>()

/** Returns the local date and time of an instant, such as 2027-01-31 and 18:00. */
export function wallAt(at: number, zone: string): Wall {
  let format = wallFormat.get(zone)
  if (!format) {
    format = new Intl.DateTimeFormat('en-CA', { timeZone: zone, hourCycle: 'h23', year: 'numeric', month: '2-digit', day: '2-digit', hour: '2-digit', minute: '2-digit' })
    wallFormat.set(zone, format)
  }
  const part = Object.fromEntries(format.formatToParts(new Date(at)).map((p) => [p.type, p.value]))
  return { date: `${part['year']}-${part['month']}-${part['day']}`, time: `${part['hour']}:${part['minute']}` }
}

/** Normalizes input such as 1800, 930, 18.30, 9 and 9pm to HH:MM. Other input is unchanged. */
export function readClock(typed: string): string {
  const found = /^(\d{1,2})(?:[:.,]?(\d\d))?\s*(?:([ap])m)?$/.exec(typed.trim().toLowerCase())
  const [, hours = '', minutes = '00', half] = found ?? []
  if (!found || (half && (Number(hours) < 1 || Number(hours) > 12))) return typed
  const hour = half ? (Number(hours) % 12) + (half === 'p' ? 12 : 0) : hours
  return `${String(hour).padStart(2, '0')}:${minutes}`
}

const asUTC = (w: Wall) => Date.parse(`${w.date}T${w.time}:00Z`)

/** Returns the instant of a local time, or undefined if it is invalid. 24:00 is the end of the day. */
export function instantOf(w: Wall, zone: string): string | undefined {
  const whole = w.time === '24:00'
  const shown = asUTC(whole ? { date: w.date, time: '00:00' } : w) + (whole ? 86_400_000 : 0)
  if (!isDay(w.date) || !/^([01]\d|2[0-3]):[0-5]\d$|^24:00$/.test(w.time) || Number.isNaN(shown)) return undefined
  // The offset of the zone may change between the guess and the instant.
  let at = shown
  for (let i = 0; i < 3; i++) at = shown - (asUTC(wallAt(at, zone)) - at)
  return new Date(at).toISOString()
}

/** An end at midnight is shown as the end of the day before. */
export function endOf(at: string, zone: string): Wall {
  const wall = wallAt(Date.parse(at), zone)
  return wall.time === '00:00' ? { date: wallAt(Date.parse(at) - 1000, zone).date, time: '24:00' } : wall
}

/** Reports whether an expiration at 23:59 or midnight covers the whole day. */
export const endsDay = (at: number, zone: string) => ['00:00', '23:59'].includes(wallAt(at, zone).time)

const nightEnds = 6

/**
 * Returns the expiration shown to customers. An early-morning one becomes the preceding midnight
 * until that has passed.
 */
export function usefulEnd(end: number, zone: string, now: number) {
  const [hour = 0, minute = 0] = wallAt(end, zone).time.split(':').map(Number)
  const midnight = end - (hour * 60 + minute) * 60_000 - (end % 60_000)
  return hour < nightEnds && midnight > now ? midnight : end
}

/** Adds days to a YYYY-MM-DD date. */
export const dayAfter = (date: string, days: number) => new Date(Date.parse(`${date}T12:00:00Z`) + days * 86_400_000).toISOString().slice(0, 10)
