import { dayOf } from '../../days'
import { useFormat } from '../../format'
import { useText } from '../../text'

/** Adds months to a month such as "2026-12". */
export function monthAfter(month: string, months: number): string {
  const [year = 0, number = 1] = month.split('-').map(Number)
  return new Date(Date.UTC(year, number - 1 + months, 15)).toISOString().slice(0, 7)
}

/** Returns the requested month, or the current one in the project's time zone. */
export function useMonth(requested: string) {
  const { locale } = useText()
  const { zone } = useFormat()
  const month = /^\d{4}-(0[1-9]|1[0-2])$/.test(requested) ? requested : dayOf(Date.now(), zone).slice(0, 7)
  return { month, name: new Intl.DateTimeFormat(locale, { timeZone: 'UTC', month: 'long', year: 'numeric' }).format(new Date(`${month}-15T12:00:00Z`)) }
}
