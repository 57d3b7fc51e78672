import { dateTimeFormat } from './intl'

const twelveHourLocales = new Map<string, boolean>()

function isTwelveHour(locale: string): boolean {
  const result = twelveHourLocales.get(locale) ?? new Intl.DateTimeFormat(locale, { hour: 'numeric' }).resolvedOptions().hour12 === true
  twelveHourLocales.set(locale, result)
  return result
}

/** Returns a formatter for times such as "6:00 AM" or "06:00", plus the fields in options. "AM" never wraps. */
export function timeFormat(locale: string, timeZone: string, options?: Intl.DateTimeFormatOptions): (at: number | Date) => string {
  const format = dateTimeFormat(locale, { hour: isTwelveHour(locale) ? 'numeric' : '2-digit', minute: '2-digit', ...options, timeZone })
  return (at) => format.format(at).replace(/(:\d\d)\s/, '$1\u00a0')
}

/** Formats an HH:MM time. A 12-hour clock has no 24:00, so its day ends at 11:59 PM. Invalid input is returned unchanged. */
export function timeOfDay(time: string, locale: string): string {
  if (time === '24:00') return isTwelveHour(locale) ? timeOfDay('23:59', locale) : time
  return /^([01]\d|2[0-3]):[0-5]\d$/.test(time) ? timeFormat(locale, 'UTC')(Date.parse(`2000-01-01T${time}Z`)) : time
}
