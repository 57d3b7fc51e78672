import { Button, NativeSelect } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { lazy, Suspense, useState } from 'react'
import * as overview from '../api/overview'
import type { components } from '../api/schema'
import { shortName } from '../campaign-name'
import { useFormat } from '../format'
import { List } from '../list'
import { EmptyState, PageHead, StatusBadge } from '../parts'
import { SavedFilters } from '../saved-filters'
import { Search } from '../search'
import { usePermission } from '../session'
import { useText } from '../text'
import { LimitUsage, ThisWeek } from './live/figures'
import { useProgressSummary } from './live/progress'
import { useRelativeTime } from './live/relative-time'
import { cityOf } from './offers/summary'
import { rulesOf, useConditions, useOffer } from './offers/terms'
import { NewCode } from './offers/new-code'
import { kinds, states, useCampaignSearch } from './campaign-search'

const PromotionActions = lazy(async () => ({ default: (await import('./promotions/promotion-view')).PromotionActions }))
const PromotionView = lazy(async () => ({ default: (await import('./promotions/promotion-view')).PromotionView }))

/** Lists campaigns with their progress. Ended ones are collapsed unless selected or searched for. */
export function Campaigns() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const { place: { q, page }, kind, query, hasFilters, hidesEnded, go, setKind } = useCampaignSearch()
  const isPromotions = kind === 'PROMOTION'
  const [more, setMore] = useState(false) // secondary actions are collapsed on phones
  const list = useQuery(overview.campaigns(query))
  const { counts, data: rows, total = 0 } = list.data ?? {}
  const g = t.going
  const ended = hidesEnded && !list.data?.has_more ? (counts?.ended ?? 0) : 0
  const paging = { page, size: overview.pageSize, total, go: (next: number) => go({ page: next }) }
  const [none, noneHelp] = isPromotions ? [t.p.none, t.p.noneHelp] : [t.noCampaigns, t.noCampaignsWhy]
  const hasKindFilter = Boolean(kind) && !isPromotions
  const isNarrowed = Boolean(q) || hasFilters || hasKindFilter
  const empty = isNarrowed || page > 1
    ? <EmptyState title={t.nothingFound}><p><Link to="." search={{ q: '', page: 1 }}>{g.noFilter}</Link></p></EmptyState>
    : <EmptyState title={ended > 0 ? t.noneRuns : none}><p>{noneHelp}</p></EmptyState>
  return (
    <>
      <PageHead title={isPromotions ? t.promotions : t.campaigns} lead={<span role="status">{counts && `${q && g.found(total)}${g.lead(counts.running)}${counts.attention > 0 ? g.leadNeed(counts.attention) : ''}. `}{t.timesIn(cityOf(f.zone))}. {list.data?.refusals_incomplete && g.incomplete}</span>}>
        <Button variant="default" className="only-s" aria-expanded={more} onClick={() => setMore(!more)}>{g.more}</Button>
        <div className={more ? 'rarer' : 'rarer hide-s'}>
          <SavedFilters list="campaigns" />
          <Button variant="default" renderRoot={(props) => <Link to="/campaigns/calendar" search={{ month: '' }} {...props} />}>{t.o.calendar}</Button>
          {isPromotions ? <Suspense><PromotionActions /></Suspense> : <NewCode />}
        </div>
        {may('offers', 'change') && <Button renderRoot={(props) => <Link to="/campaigns/new" search={{ step: 1, draft: '', from: '' }} {...props} />}>{t.o.newCampaign}</Button>}
      </PageHead>
      <div className="choose">
        <Search value={q} label={isPromotions ? t.p.search : may('codes') ? g.search : t.searchCampaigns} onSearch={(next) => go({ q: next })} />
        <Chips counts={counts} />
        <NativeSelect className={more || kind ? 'kind' : 'kind hide-s'} aria-label={g.kind} value={kind ?? ''} onChange={(e) => setKind(e.currentTarget.value)} data={[{ value: '', label: g.allKinds }, ...kinds.map((value) => ({ value, label: g.kinds[value] }))]} />
      </div>
      {isPromotions ? <Suspense fallback={<div aria-busy />}><PromotionView list={list} empty={empty} paging={paging} showsFilters={more} /></Suspense> : (
        <List query={list} items={rows} className="stack going" empty={empty} paging={paging}
          head={<tr><th>{t.campaign}</th><th>{t.state}</th><th>{g.how}</th><th>{g.uses}</th><th>{g.budget}</th><th className="num">{g.thisWeek}</th></tr>}>
          <Rows rows={rows} />
        </List>
      )}
      {ended > 0 && <footer className="more between"><p id="ended">{g.haveEnded(ended)}</p><Button variant="default" aria-describedby="ended" onClick={() => go({ state: 'ended' })}>{g.showThem}</Button></footer>}
    </>
  )
}

function Chips({ counts }: { counts: components['schemas']['CampaignStates'] | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const { place } = useCampaignSearch()
  const chip = (state: string | undefined, name: string, n: number | undefined) => (
    <Link key={name} className={n === 0 && state !== place.state ? 'hide-s' : undefined} to="." search={{ ...place, page: 1, state }} activeOptions={{ explicitUndefined: true }}>{name} <span>{n !== undefined && f.count(n)}</span></Link>
  )
  return <div className="chips" role="group" aria-label={t.state}>{chip(undefined, t.going.all, counts && states.reduce((sum, s) => sum + counts[s], 0))}{states.map((s) => chip(s, s === 'draft' ? t.o.draft : t[s], counts?.[s]))}
    {(Boolean(counts?.archived) || place.state === 'archived') && chip('archived', t.wizard.archived, counts?.archived ?? 0)}</div>
}

/** A fixed set of limited-use codes implies a limit, even before the server reports its total. */
const mayBeLimited = (c: overview.Progress['campaign']) => c.type !== 'AUTO_UPDATE' && Boolean(c.voucher?.redemption?.quantity)

function Rows({ rows }: { rows: overview.Progress[] | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const offer = useOffer()
  const conditions = useConditions()
  const going = useProgressSummary()
  const near = useRelativeTime()
  const g = t.going
  const dates = ({ state, campaign: { start_date: start, expiration_date: end } }: overview.Progress) =>
    state === 'scheduled' && start ? g.from(near.date(Date.parse(start))) : end ? (state === 'ended' ? g.on : g.until)(near.end(end)) : g.noEnd
  return (
    <tbody>
      {rows?.map((p) => (
        <tr key={p.campaign.id} className={p.state === 'ended' ? 'over' : undefined}>
          <td className="a1"><Link to="/campaigns/$id" params={{ id: p.campaign.id }} className="row">{shortName(p.campaign.name)}</Link><span className="sub">{[p.campaign.campaign_type !== 'PROMOTION' && p.campaign.display_name, offer(p.campaign), conditions.of(rulesOf(p.campaign))].filter(Boolean).join(', ')}</span></td>
          <td className="a2"><StatusBadge state={p.attention === 'used_up' ? 'usedUp' : p.state} word={p.campaign.archived ? t.wizard.archived : undefined} /><span className="sub">{dates(p)}</span></td>
          <td className={p.attention ? 'how urgent' : 'how'}>{going(p)}</td>
          <td className="taken-of" data-l={g.uses}>{p.uses ? <LimitUsage of={p.uses} write={f.count} /> : <>{f.count(p.used)}{!mayBeLimited(p.campaign) && <span className="sub hide-s">{g.noLimit}</span>}</>}</td>
          <td className={p.budget ? 'taken-of' : 'none dim'} data-l={g.budget}>{p.budget ? <LimitUsage of={p.budget} write={f.wholeMoney} /> : '–'}</td>
          <td className="num hide-s"><ThisWeek of={p} /></td>
        </tr>
      ))}
    </tbody>
  )
}
