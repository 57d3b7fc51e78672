import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { DayInput, useShownDay } from '../../day-input'
import { startOfDay, dayOf } from '../../days'
import { useFormat } from '../../format'
import { useText } from '../../text'

type Days = { from: string; until: string }
/** An inclusive date range with its bounding instants and label. */
export type Period = Days & { begin: string; end: string; name: string }

/** Converts the date filters to instants in the project's time zone. */
export function useDays({ from, until }: Days) {
  const { zone } = useFormat()
  const after = from && startOfDay(from, zone)
  const before = until && startOfDay(until, zone, 1)
  return { ...(after && { 'created_at[after]': after }), ...(before && { 'created_at[before]': before }) }
}

/**
 * Returns a report's period, this month by default, and its fields. The period is undefined while
 * the input is invalid, so that stale figures are hidden.
 */
export function usePeriod(requested: Days, go: (days: Days, replace: boolean) => void, more?: ReactNode): { period: Period | undefined; fields: ReactNode; /** The validation message; empty during typing. */ none: string } {
  const { t } = useText()
  const f = useFormat()
  const today = dayOf(Date.now(), f.zone)
  const firstOf = (day: string) => `${day.slice(0, 8)}01`
  const lastMonth = dayOf(Date.parse(startOfDay(firstOf(today), f.zone) ?? '') - 1, f.zone)
  const days = { from: requested.from || firstOf(today), until: requested.until || today }
  const first = useShownDay(days.from, (day, again) => go({ ...days, from: day }, again))
  const last = useShownDay(days.until, (day, again) => go({ ...days, until: day }, again))
  const [from, until] = [first.day, last.day]
  const month = (day: string) => () => {
    first.choose(firstOf(day))
    last.choose(day)
    go({ from: firstOf(day), until: day }, false)
  }
  const [begin, end] = [startOfDay(from, f.zone), startOfDay(until, f.zone, 1)]
  return {
    none: first.midway || last.midway ? '' : from && until && from > until ? t.closing.backwards : t.closing.noPeriod,
    period: begin && end && from <= until ? { from, until, begin, end, name: from === until ? f.day(begin) : t.closing.period(f.day(begin), f.lastDay(end)) } : undefined,
    fields: (
      <div className="filters period">
        <DayInput label={t.desk.from} {...first.field} max="9999-12-31" error={!from && t.closing.noDay} />
        <DayInput label={t.desk.until} {...last.field} max="9999-12-31" error={until ? from > until && t.desk.wrongDays : t.closing.noDay} />
        {more}
        <div className="acts">
          <Button variant="default" onClick={month(today)}>{t.desk.thisMonth}</Button>
          <Button variant="default" onClick={month(lastMonth)}>{t.desk.lastMonth}</Button>
        </div>
      </div>
    ),
  }
}
