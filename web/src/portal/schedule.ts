import type { components } from '../api/schema'
import { timeOfDay } from '../clock'
import type { en } from '../text/portal'

type Schedule = components['schemas']['Schedule']
const week = [1, 2, 3, 4, 5, 6, 0]

/** Describes a schedule, such as "Only Mondays and Tuesdays". Hours apply only on the schedule's days. */
export function scheduleLabel(t: typeof en, locale: string, s: Schedule): string[] {
  const list = new Intl.ListFormat(locale)
  const named = (...bounds: (number[] | undefined)[]) => {
    const days = week.filter((day) => bounds.every((some) => !some?.length || some.includes(day)))
    return days.length === 0 ? undefined : days.length === week.length ? '' : list.format(days.map((day) => t.weekdays[day] ?? ''))
  }
  const hours = new Map<string, string[]>()
  for (const h of s.validity_hours?.daily ?? []) {
    const days = named(s.validity_day_of_week, h.days_of_week)
    if (days !== undefined) hours.set(days, [...(hours.get(days) ?? []), `${timeOfDay(h.start_time, locale)}–${timeOfDay(h.expiration_time === '00:00' ? '24:00' : h.expiration_time, locale)}`])
  }
  const when = hours.size > 0 ? [...hours].map(([days, spans]) => `${days} ${list.format(spans)}`.trim()).join('; ') : named(s.validity_day_of_week)
  return [...(when ? [t.only(when)] : []), ...(s.validity_timeframe ? [t.onlyAtTimes] : [])]
}
