import { dateTimeFormat } from './intl'

/** Returns a zone's UTC offset at an instant, in milliseconds. */
function ahead(at: number, zone: string): number {
  const parts = dateTimeFormat('en-GB', { timeZone: zone, hourCycle: 'h23', year: 'numeric', month: 'numeric', day: 'numeric', hour: 'numeric', minute: 'numeric', second: 'numeric' }).formatToParts(at)
  const n = (type: string) => Number(parts.find((p) => p.type === type)?.value)
  return Date.UTC(n('year'), n('month') - 1, n('day'), n('hour'), n('minute'), n('second')) - Math.floor(at / 1000) * 1000
}

/** Reports whether text is a YYYY-MM-DD date. Rejects years such as 0020, which browsers emit during typing. */
export const isDay = (text: string) => /^[1-9]\d{3}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text))

/** Formats a long date, or returns '' for invalid input. */
export const formatDay = (day: string, locale: string) => (isDay(day) ? dateTimeFormat(locale, { dateStyle: 'long', timeZone: 'UTC' }).format(Date.parse(day)) : '')

/** Returns the first date segment in a locale. Defaults to the browser's locale, which date inputs follow. */
export const firstOfDay = (locale?: string) => new Intl.DateTimeFormat(locale).formatToParts(0)[0]?.type

/** Returns the start of a YYYY-MM-DD date in a zone, optionally some days later. */
export function startOfDay(day: string, zone: string, later = 0): string | undefined {
  const [y = 0, m = 0, d = 0] = day.split('-').map(Number)
  if (!isDay(day)) return undefined
  const wall = Date.UTC(y, m - 1, d + later)
  const near = wall - ahead(wall, zone)
  return new Date(wall - ahead(near, zone)).toISOString()
}

/** The day that an instant falls on in a zone. */
export const dayOf = (at: number, zone: string) => new Date(at + ahead(at, zone)).toISOString().slice(0, 10)

/** Clamps a date range to an instant, so that file names do not claim dates without data. */
export function daysSoFar({ from, until }: { from: string; until: string }, known: number, zone: string) {
  const last = dayOf(known, zone)
  return { from: from < last ? from : last, until: until < last ? until : last }
}
