/** How far the clocks of a zone are ahead of UTC at an instant, in milliseconds. */
function ahead(at: number, zone: string): number {
  const parts = new Intl.DateTimeFormat('en-GB', { timeZone: zone, hourCycle: 'h23', year: 'numeric', month: 'numeric', day: 'numeric', hour: 'numeric', minute: 'numeric', second: 'numeric' }).formatToParts(at)
  const n = (type: string) => Number(parts.find((p) => p.type === type)?.value)
  return Date.UTC(n('year'), n('month') - 1, n('day'), n('hour'), n('minute'), n('second')) - Math.floor(at / 1000) * 1000
}

/** Whether a text is a day, such as 2026-11-01. While somebody types the year, a browser gives 0002 and 0020. */
export const isDay = (text: string) => /^[1-9]\d{3}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text))

/** A day with the name of its month; '' for what is no day. */
export const formatDay = (day: string, locale: string) => (isDay(day) ? new Intl.DateTimeFormat(locale, { dateStyle: 'long', timeZone: 'UTC' }).format(Date.parse(day)) : '')

/** The part with which days begin in a language; without one, in the browser's own, which its fields for days follow. */
export const firstOfDay = (locale?: string) => new Intl.DateTimeFormat(locale).formatToParts(0)[0]?.type

/** The instant at which a day begins in a zone, or that many days later. "2026-11-01" is a day. */
export function startOfDay(day: string, zone: string, later = 0): string | undefined {
  const [y = 0, m = 0, d = 0] = day.split('-').map(Number)
  if (!isDay(day)) return undefined
  const wall = Date.UTC(y, m - 1, d + later)
  const near = wall - ahead(wall, zone)
  return new Date(wall - ahead(near, zone)).toISOString()
}

/** The day that an instant falls on in a zone. */
export const dayOf = (at: number, zone: string) => new Date(at + ahead(at, zone)).toISOString().slice(0, 10)

/** Days without those behind an instant: a file must not be named after a day of which it knows nothing. */
export function daysSoFar({ from, until }: { from: string; until: string }, known: number, zone: string) {
  const last = dayOf(known, zone)
  return { from: from < last ? from : last, until: until < last ? until : last }
}
