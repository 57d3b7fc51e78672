import { endsDay, usefulEnd, wallAt } from '../zone'

const day = 86_400_000

/** Calendar helpers for customer-facing dates in a time zone. */
export function days(locale: string, timeZone: string, now: number) {
  const written = (options: Intl.DateTimeFormatOptions, in_ = locale) => new Intl.DateTimeFormat(in_, { timeZone, ...options })
  const numbers = written({ year: 'numeric', month: 'numeric', day: 'numeric' }, 'en')
  const dateOf = (at: number) => {
    const part = Object.fromEntries(numbers.formatToParts(at).map((p) => [p.type, Number(p.value)]))
    return new Date(Date.UTC(part['year'] ?? 0, (part['month'] ?? 1) - 1, part['day']))
  }
  const [short, long] = [written({ day: 'numeric', month: 'short' }), written({ day: 'numeric', month: 'short', year: 'numeric' })]
  return {
    /** 0 is today, 1 tomorrow. */
    until: (at: number) => Math.round((dateOf(at).getTime() - dateOf(now).getTime()) / day),
    /** Omits the current year, and does not wrap. */
    date: (at: number) => (dateOf(at).getUTCFullYear() === dateOf(now).getUTCFullYear() ? short : long).format(at).replaceAll(' ', '\u00a0'),
    endsDay: (at: number) => endsDay(at, timeZone),
    useful: (end: number) => usefulEnd(end, timeZone, now),
    beginsDay: (at: number) => wallAt(at, timeZone).time === '00:00',
    weekday: (at: number) => written({ weekday: 'long' }).format(at),
  }
}
