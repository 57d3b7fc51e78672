import { Button } from '@mantine/core'
import { useQueries } from '@tanstack/react-query'
import { Link, useSearch } from '@tanstack/react-router'
import { matching } from '../../api/campaigns'
import type { Campaign } from '../../api/client'
import { startOfDay } from '../../days'
import { useFormat } from '../../format'
import { useBenefitLabel } from '../../benefit'
import { EmptyState, Failed, PageHead, Section, stateOf, StatusBadge } from '../../parts'
import { useText } from '../../text'
import { monthAfter, useMonth } from './month'
import { cityOf } from './summary'
import './offers.css'

/** Builds a JSON filter on start and expiration dates. */
const filtersOf = (start: object, end: object) => JSON.stringify({ start_date: { conditions: start }, expiration_date: { conditions: end } })
const none = { $is_unknown: true }

/** A month's campaigns, in the project's time zone. */
export function Calendar() {
  const { t } = useText()
  const f = useFormat()
  const { month, name } = useMonth(useSearch({ from: '/in/campaigns/calendar' }).month)
  const begin = startOfDay(`${month}-01`, f.zone) ?? ''
  const end = startOfDay(`${monthAfter(month, 1)}-01`, f.zone) ?? ''
  // One query for each combination of present and absent dates.
  const found = useQueries({
    queries: [filtersOf({ $before: end }, { $after: begin }), filtersOf({ $before: end }, none), filtersOf(none, { $after: begin }), filtersOf(none, none)].map((filters, i) => matching(filters, i === 3 ? 1 : undefined)),
  })
  const error = found.find((q) => q.error)
  const dated = found.slice(0, 3).flatMap((q) => q.data?.campaigns ?? []).sort((a, b) => (a.start_date ?? '').localeCompare(b.start_date ?? ''))
  const left = found.slice(0, 3).reduce((sum, q) => sum + (q.data?.total ?? 0), 0) - dated.length
  const always = found[3]?.data?.total ?? 0
  const to = (by: number, label: string) => <Button variant="default" renderRoot={(props) => <Link to="/campaigns/calendar" search={{ month: monthAfter(month, by) }} {...props} />}>{label}</Button>
  return (
    <>
      <PageHead crumb={<Link to="/campaigns" search={{ q: '', page: 1 }}>{t.campaigns}</Link>} title={name} lead={t.timesIn(cityOf(f.zone))}>{to(-1, t.o.monthBefore)}{to(1, t.o.monthAfter)}</PageHead>
      {error && <Failed error={error.error} again={() => found.forEach((q) => void q.refetch())} />}
      {found.every((q) => q.data) && dated.length === 0 && <EmptyState title={t.o.monthEmpty}><p>{t.o.monthEmptyHelp}</p></EmptyState>}
      {dated.length > 0 && <Section title={t.campaigns} aside={left > 0 && t.o.monthMore(left)}><ul className="months">{dated.map((c) => <Row key={c.id} campaign={c} from={Date.parse(begin)} to={Date.parse(end)} />)}</ul></Section>}
      {always > 0 && <p className="dim pad">{t.o.monthAlways(always)} <Link to="/campaigns" search={{ q: '', page: 1 }}>{t.campaigns}</Link></p>}
    </>
  )
}

function Row({ campaign: c, from, to }: { campaign: Campaign; from: number; to: number }) {
  const { t } = useText()
  const f = useFormat()
  const gives = useBenefitLabel()
  const start = c.start_date ? Date.parse(c.start_date) : -Infinity
  const end = c.expiration_date ? Date.parse(c.expiration_date) : Infinity
  const part = (at: number) => (100 * (Math.min(Math.max(at, from), to) - from)) / (to - from)
  const now = Date.now()
  return (
    <li>
      <div><Link to="/campaigns/$id" params={{ id: c.id }} className="row">{c.name}</Link><span className="sub">{gives(c.voucher ?? { discount: c.promotion?.tiers?.[0]?.action?.discount })}</span></div>
      <div>
        <div className="span" aria-hidden="true">
          <i className={stateOf(c)} style={{ left: `${part(start)}%`, width: `${Math.max(1, part(end) - part(start))}%` }} />
          {now > from && now < to && <b style={{ left: `${part(now)}%` }} />}
        </div>
        <span className="sub">{c.start_date ? f.day(c.start_date) : t.o.monthOpen} – {c.expiration_date ? f.lastDay(c.expiration_date) : t.noEnd}</span>
      </div>
      <StatusBadge state={stateOf(c)} />
    </li>
  )
}
