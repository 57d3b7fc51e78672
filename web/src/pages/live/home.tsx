import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as demo from '../../api/demo'
import * as overview from '../../api/overview'
import { EmptyState, Failed, PageHead, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useBranchAlerts } from './branch-alerts'
import { DemoBanner } from './demo'
import { ThisWeek } from './figures'
import { useProgressSummary } from './progress'
import { useCampaignAlert, useOtherAlerts, type Alert } from './alerts'
import { GettingStarted, StartSelling } from './getting-started'
import { useCampaignTitle } from './title'
import { RecentDays } from './recent-days'
import { Weeks } from './week'

/** The number of active campaigns listed. */
const shown = 8

const weight = (n: Alert) => (n.refuses ? 2 : n.urgent ? 1 : 0)

export function Home() {
  const { t } = useText()
  const may = usePermission()
  const list = useQuery(overview.campaigns({ state: 'running', limit: shown }))
  const top = useQuery(overview.campaigns({ state: 'running', limit: shown, order: '-this_week' }))
  const week = useQuery(overview.week)
  const sample = useQuery(demo.status)
  const ofCampaign = useCampaignAlert()
  const others = useOtherAlerts()
  const rows = list.data?.data ?? []
  const places = useBranchAlerts()
  const campaigns = rows.flatMap(ofCampaign)
  const more = (list.data?.counts.attention ?? 0) - campaigns.length
  const needs = [...others.needs.filter((n) => !campaigns.some((of) => of.key === n.key)), ...places.needs, ...campaigns].sort((a, b) => weight(b) - weight(a))
  const failed = [list, top, week, sample, others.failed, places.failed].find((q) => q?.error)
  if (!failed && (list.isPending || top.isPending || week.isPending || sample.isPending || others.loading || places.loading)) return <div aria-busy="true"><PageHead title={t.home} /></div>
  const isNew = list.data !== undefined && Object.values(list.data.counts).every((n) => n === 0)
  const hasNoSales = week.data?.recent_days.every((day) => day.redeemed_count === 0)
  const isIdle = isNew && hasNoSales
  const title = needs.length > 0 ? t.going.need(needs.length + more) : failed ? t.home : isIdle && may('offers', 'change') ? t.going.ways.title : t.going.needNobody
  return (
    <>
      <DemoBanner />
      <PageHead title={title} lead={isNew ? t.going.ways.lead : !failed && needs.length > 0 && t.restRuns} />
      {failed && <Failed error={failed.error} again={() => void failed.refetch()} />}
      {needs.length > 0 && (
        <ul className="needs" aria-label={t.going.whatNeeds}>
          {needs.map((n, i) => <Alerts key={n.key} need={n} first={i === 0} />)}
          {more > 0 && <li><Link to="/campaigns" search={{ q: '', page: 1, state: 'running' }}>{t.going.moreNeed(more)}</Link></li>}
        </ul>
      )}
      {places.notice && <p className="dim small">{places.notice}</p>}
      {isNew ? <GettingStarted /> : hasNoSales && <StartSelling />}
      {week.data && week.data.recent_days.length > 0 && !isIdle && <RecentDays overview={week.data} />}
      {!isIdle && (
        <div className="cols halves">
          {top.data && <Running rows={top.data.data} count={top.data.counts.running} />}
          {week.data && <Weeks week={week.data} />}
        </div>
      )}
    </>
  )
}

function Alerts({ need: n, first }: { need: Alert; first: boolean }) {
  const { t } = useText()
  return (
    <li>
      <p className={n.urgent ? 'when urgent' : 'when'}>{n.when}</p>
      <div><h2 id={`need ${n.key}`.replaceAll(' ', '-')}>{n.what}</h2><p>{n.why}</p></div>
      <p className="who"><span className="hidden">{t.going.who} </span>{n.who}</p>
      <Button variant={first ? 'filled' : 'default'} aria-describedby={`need ${n.key}`.replaceAll(' ', '-')} renderRoot={(props) => <Link to={n.to} search={n.search} {...props} />}>{n.label}</Button>
    </li>
  )
}

/** The campaigns with the most redemptions this week. */
function Running({ rows, count }: { rows: overview.Progress[]; count: number }) {
  const { t } = useText()
  const title = useCampaignTitle()
  const going = useProgressSummary()
  return (
    <Section title={t.runningNow} aside={<Link to="/campaigns" search={{ q: '', page: 1 }}>{t.allCampaigns}</Link>}>
      {rows.length === 0 ? <EmptyState title={t.noneRuns}><p>{t.noneRunsWhy}</p></EmptyState> : (
        <table>
          <thead><tr><th>{t.campaign}</th><th className="num">{t.going.thisWeek}</th></tr></thead>
          <tbody>
            {rows.map((p) => (
              <tr key={p.campaign.id}>
                <td><Link className="row" to="/campaigns/$id" params={{ id: p.campaign.id }}>{title(p.campaign)}</Link><span className={p.attention ? 'sub urgent' : 'sub'}>{going(p)}</span></td>
                <td className="num"><ThisWeek of={p} /></td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {count > rows.length && <p className="pad"><Link to="/campaigns" search={{ q: '', page: 1, state: 'running' }}>{t.going.moreRun(count - rows.length)}</Link></p>}
    </Section>
  )
}
