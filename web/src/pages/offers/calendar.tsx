import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link, useSearch } from '@tanstack/react-router'
import type { Campaign } from '../../api/client'
import * as overview from '../../api/overview'
import { shortName } from '../../campaign-name'
import { startOfDay } from '../../days'
import { useFormat } from '../../format'
import { useBenefitLabel } from '../../benefit'
import { List } from '../../list'
import { useListSearch } from '../../list-page'
import { EmptyState, Failed, PageHead, Section, stateOf, StatusBadge } from '../../parts'
import { Search } from '../../search'
import { useText } from '../../text'
import { monthAfter, useMonth } from './month'
import { cityOf } from './summary'
import './offers.css'

/** A month's campaigns, in the project's time zone. */
export function Calendar() {
  const { t } = useText()
  const f = useFormat()
  const { month, name } = useMonth(useSearch({ from: '/in/campaigns/calendar' }).month)
  const begin = startOfDay(`${month}-01`, f.zone) ?? ''
  const end = startOfDay(`${monthAfter(month, 1)}-01`, f.zone) ?? ''

  const { search, page, setSearch, setPage } = useListSearch()
  const list = useQuery(overview.campaigns({ dated: true, valid_after: begin, valid_before: end, order: 'start_date', search, page, limit: overview.pageSize }))
  const undated = useQuery(overview.campaigns({ dated: false, search, limit: 1 }))
  const always = undated.data?.total ?? 0

  const empty = search ? <EmptyState title={t.nothingFound} /> : <EmptyState title={t.o.monthEmpty}><p>{t.o.monthEmptyHelp}</p></EmptyState>
  const to = (by: number, label: string) => <Button variant="default" renderRoot={(props) => <Link to="/campaigns/calendar" search={{ month: monthAfter(month, by), q: search || undefined }} {...props} />}>{label}</Button>
  return (
    <>
      <PageHead crumb={<Link to="/campaigns" search={{ q: '', page: 1 }}>{t.campaigns}</Link>} title={name} lead={t.timesIn(cityOf(f.zone))}>{to(-1, t.o.monthBefore)}{to(1, t.o.monthAfter)}</PageHead>
      <Search value={search} label={t.searchCampaigns} onSearch={setSearch} />
      <Section title={t.campaigns}>
        <List query={list} items={list.data?.data} empty={empty} paging={{ page, size: overview.pageSize, total: list.data?.total, go: setPage }}>
          <ul className="months">{list.data?.data.map(({ campaign: c }) => <Row key={c.id} campaign={c} from={Date.parse(begin)} to={Date.parse(end)} />)}</ul>
        </List>
      </Section>
      {undated.error && !list.error && <Failed error={undated.error} again={() => void undated.refetch()} />}
      {always > 0 && <p className="dim pad">{t.o.monthAlways(always)} <Link to="/campaigns" search={{ q: search, page: 1 }}>{t.campaigns}</Link></p>}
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
      <div><Link to="/campaigns/$id" params={{ id: c.id }} className="row">{shortName(c.name)}</Link><span className="sub">{gives(c.voucher ?? { discount: c.promotion?.tiers?.[0]?.action?.discount })}</span></div>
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
