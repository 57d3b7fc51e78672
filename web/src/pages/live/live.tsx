import { Button } from '@mantine/core'
import { useDocumentTitle } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { useEffect, useRef, useState, type CSSProperties } from 'react'
import * as campaigns from '../../api/campaigns'
import * as overview from '../../api/overview'
import { shortName } from '../../campaign-name'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { List } from '../../list'
import { useListSearch } from '../../list-page'
import { EmptyState, Failed, PageHead, stateOf } from '../../parts'
import { Search } from '../../search'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { byReason, useReason } from '../offers/decline-reason'
import { useDates, useOffer } from '../offers/terms'
import { useToggleCampaign } from '../offers/toggle'
import { useApprovalLabels, useToggleWarning } from '../approvals/campaign'
import { budgetOf, useBudgetFigure, usesOf, type Budget } from './budget'
import { DemoSale } from './demo'
import { Meter } from './meter'
import { rateSeconds } from './rate'
import { day, useRelativeTime } from './relative-time'
import { Bars, Rate, SecondsTable } from './seconds'
import { useCampaignTitle } from './title'
import './live.css'

const paceOver = rateSeconds * 1000
/** Seconds without a response before the view reports a delay. */
const late = 3

type Sample = { at: number; used: number }

/** A wall display for a sale. */
export function Live() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const offer = useOffer()
  const title = useCampaignTitle()
  const dates = useDates()
  const near = useRelativeTime()
  const reason = useReason()
  const asking = useApprovalLabels()
  const turn = useToggleCampaign()
  const figure = useBudgetFigure()
  const { id: campaignId } = useParams({ from: '/in/live/$id' })
  const campaign = useQuery({ ...campaigns.one(campaignId), refetchInterval: 5000 })
  const before = useToggleWarning(campaign.data?.id ?? '')
  const live = useQuery(campaigns.live(campaignId))
  const now = useNow()
  const s = live.data?.summary
  const budget = live.data && budgetOf(live.data)
  const pace = usePace(live.dataUpdatedAt, budget?.used)
  const c = campaign.data
  useDocumentTitle(`${c ? title(c) : t.live} · Scrip`)
  const failed = [campaign, live].find((q) => q.error)
  if (!c || !s || !live.data) return <div><p className="pad"><Link to="/live">{t.leaveLive}</Link></p>{failed && <Failed error={failed.error} again={() => void failed.refetch()} />}</div>
  const paused = stateOf(c) === 'paused'
  const silent = Math.floor((now - live.dataUpdatedAt) / 1000)
  // In-flight redemptions may complete just after a pause.
  const last = live.data.last_redeemed_at ?? ''
  const changed = c.updated_at ?? c.created_at
  const stopped = last > changed ? last : changed
  const why = byReason(live.data.refusals)
  const since = near.date(Date.parse(live.data.refused_since ?? c.created_at))
  return (
    <div className="live">
      <header>
        <div><Link to="/live">{t.leaveLive}</Link><h1>{title(c)}</h1><p>{[offer(c), dates(undefined, c.expiration_date)].filter(Boolean).join(', ')}</p></div>
        <p className="clock"><b>{f.seconds(now)}</b><span className={silent >= late ? 'state warn' : 'state running'}>{silent >= late ? t.liveLate(f.count(silent)) : t.liveNow}</span></p>
      </header>
      <DemoSale campaign={c.id} />
      <section className="huge" style={{ '--digits': Math.max(3, (budget ? figure(budget, budget.whole) : f.count(usesOf(s))).length) } as CSSProperties}>
        {budget ? <div><b>{figure(budget, budget.free)}</b><span>{t.freeOf(figure(budget, budget.whole))}{budget.period && ` ${t.o.periods[budget.period]}`}</span></div> : <div><b>{f.count(usesOf(s))}</b><span>{t.usedSoFar}</span></div>}
        {paused ? <div className="paused"><b>{t.paused}</b><span>{t.pausedSince(f.seconds(stopped))}</span></div>
          : c.start_date && stateOf(c) === 'scheduled' ? <Countdown start={c.start_date} now={now} />
          : budget && <Empty budget={budget} pace={pace} refused={live.data.seconds.slice(-60).reduce((sum, one) => sum + one.refused, 0)} />}
      </section>
      {budget && <Meter spent={budget.used / budget.whole} reserved={budget.reserved / budget.whole} label={`${t.used} ${figure(budget, budget.used)}, ${t.reserved} ${figure(budget, budget.reserved)}, ${t.free} ${figure(budget, budget.free)}`} />}
      <div className="below">
        <dl className="row">
          <div><dt><i />{t.used}</dt><dd>{budget ? figure(budget, budget.used) : f.count(usesOf(s))}</dd></div>
          <div><dt><i className="reserved" />{t.reserved}</dt><dd>{budget ? figure(budget, budget.reserved) : f.count(s.redemptions.total_locked)}</dd></div>
          <Rate seconds={live.data.seconds} />
          <div><dt>{t.refusedSince(since)}</dt><dd>{f.count(live.data.refused)}</dd></div>
        </dl>
        <Bars seconds={live.data.seconds} />
      </div>
      <footer className={paused ? undefined : 'selling'}>
        <div className="reasons">
          {why.length > 0 && <span aria-hidden="true">{t.whyRefused}:</span>}
          <ul aria-label={t.whyRefused}>{why.slice(0, 5).map((r) => <li key={r.id}><b>{f.count(r.count)}</b> {reason(c, r).title}</li>)}</ul>
          <SecondsTable live={live.data} />
        </div>
        {may('offers', 'change') && stateOf(c) !== 'ended' && (paused ? <ActionButton loud label={asking?.goOn ?? t.goOnSelling} question={before.on} change={turn(c, true)} /> : <ActionButton danger loud label={t.pauseSale} question={`${t.pauseSaleSure} ${before.off}`} change={turn(c, false)} />)}
      </footer>
    </div>
  )
}

const two = (n: number) => String(n).padStart(2, '0')

function Countdown({ start, now }: { start: string; now: number }) {
  const { t } = useText()
  const f = useFormat()
  const near = useRelativeTime()
  const left = Math.max(0, Date.parse(start) - now)
  const seconds = Math.ceil(left / 1000)
  const clock = `${Math.floor(seconds / 3600)}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`
  return <div className="countdown"><b role="timer">{left < 2 * day ? clock : near.span(left)}</b><span>{t.untilStart(f.time(start))}</span></div>
}

function useNow() {
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const tick = setInterval(() => setNow(Date.now()), 1000)
    return () => clearInterval(tick)
  }, [])
  return now
}

/** Returns the budget consumed per second. */
function usePace(at: number, used = 0) {
  const samples = useRef<Sample[]>([])
  const all = samples.current
  if (at > 0 && all.at(-1)?.at !== at) {
    all.push({ at, used })
    while (all.length > 2 && (all[1]?.at ?? at) <= at - paceOver) all.shift()
  }
  const first = all[0]
  const seconds = first ? (at - first.at) / 1000 : 0
  return first && seconds > 0 ? Math.max(0, used - first.used) / seconds : 0
}

/** refused covers the last minute. */
function Empty({ budget: { free, usedUp, allReserved, closed, period }, pace, refused }: { budget: Budget; pace: number; refused: number }) {
  const { t } = useText()
  const f = useFormat()
  if (usedUp && closed) return <div className="paused"><b>{t.going.noCode}</b><span>{t.going.codesClosed}</span></div>
  if (usedUp) return <div className="paused"><b>{free > 0 ? t.tooLittleNow : t.usedUpNow}</b><span>{t.going.nowRefused}{period && ` ${t.going.beginsAnew[period]}`}</span></div>
  if (allReserved) return <div className="paused"><b>{t.reserved}</b><span>{t.going.tooLittleReserved}</span></div>
  if (free === 0) return <div><b>0:00</b><span>{t.emptyNow}</span></div>
  if (pace === 0) return <div><b>–</b><span>{refused > 0 ? t.steadyRefused(f.count(refused)) : t.steady}</span></div>
  const seconds = Math.round(free / pace)
  if (seconds < 60) return <div><b>{seconds}</b><span>{t.secondsToEmpty(seconds)}</span></div>
  const [h, m] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60]
  return <div><b>{h > 99 ? '>99' : h > 0 ? `${h}:${two(m)}` : `${m}:${two(seconds % 60)}`}</b><span>{h > 0 ? t.hoursToEmpty : t.minutesToEmpty}</span></div>
}

/** Lists the active and scheduled campaigns. */
export function LivePicker() {
  const { t } = useText()
  const offer = useOffer()
  const title = useCampaignTitle()
  const f = useFormat()

  const { search, page, setSearch, setPage } = useListSearch()
  const list = useQuery(overview.campaigns({ state: 'active', search, page, limit: overview.pageSize }))
  const empty = search ? <EmptyState title={t.nothingFound} /> : <EmptyState title={t.noneRuns}><p>{t.noneRunsWhy}</p></EmptyState>

  return (
    <>
      <PageHead title={t.liveWhich} lead={t.liveWhichWhy} />
      <Search value={search} label={t.searchCampaigns} onSearch={setSearch} />
      <List query={list} items={list.data?.data} empty={empty} paging={{ page, size: overview.pageSize, total: list.data?.total, go: setPage }}>
        {list.data?.data.map(({ campaign: c, state }) => (
          <p key={c.id} className="which">
            <Button component={Link} to={`/live/${c.id}`} variant="default">{title(c)}</Button>{' '}
            <span className="dim">{[title(c) !== shortName(c.name) && c.name, offer(c), state === 'scheduled' && t.saleStarts(f.time(c.start_date))].filter(Boolean).join(' · ')}</span>
          </p>
        ))}
      </List>
    </>
  )
}
