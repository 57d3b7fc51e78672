import { Button, SegmentedControl } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import * as campaigns from '../../api/campaigns'
import type { Campaign } from '../../api/client'
import { reportDaysMax } from '../../api/constants'
import type { components } from '../../api/schema'
import { saveTable, tableOf } from '../../csv'
import { useFormat } from '../../format'
import { Failed, Note, Section } from '../../parts'
import { useText } from '../../text'
import { asideButton } from '../../theme'
import { dayAfter, wallAt } from '../../zone'
import { DaysChart, useDay } from './chart'

type Report = components['schemas']['CampaignReport']
type Sums = components['schemas']['ReportSums']

/** The first day of each range, by the clocks of the shop. A chart of less than a week would be a block. */
function firstDays(c: Campaign, zone: string) {
  const today = wallAt(Date.now(), zone).date
  const [week, month, oldest] = [dayAfter(today, -6), dayAfter(today, -29), dayAfter(today, 1 - reportDaysMax)]
  const made = wallAt(Date.parse(c.start_date && c.start_date > c.created_at ? c.start_date : c.created_at), zone).date
  const all = made > week ? week : made < oldest ? oldest : made
  return new Map([['7d', week], ...(all < month ? [['30d', month] as const] : []), ['all', all]])
}

export function DayByDay({ campaign }: { campaign: Campaign }) {
  const { t } = useText()
  const f = useFormat()
  const place = useSearch({ from: '/in/campaigns/$id' })
  const { as } = place
  const navigate = useNavigate({ from: '/campaigns/$id' })
  const firsts = firstDays(campaign, f.zone)
  const range = firsts.has(place.range) ? place.range : 'all'
  const from = firsts.get(range) ?? ''
  const report = useQuery(campaigns.report(campaign.id, from))
  const r = report.data
  const set = (changes: { range?: string; as?: string }) => void navigate({ search: { ...place, ...changes }, replace: true, resetScroll: false })
  return (
    <Section title={t.o.dayByDay} aside={
      <span className="acts">
        <SegmentedControl size="xs" aria-label={t.o.range} value={range} onChange={(v) => set({ range: v })} data={[{ value: '7d', label: t.o.days(7) }, { value: '30d', label: t.o.days(30) }, { value: 'all', label: t.o.fromStart }].filter((one) => firsts.has(one.value))} />
        <SegmentedControl size="xs" aria-label={t.o.showAs} value={as} onChange={(v) => set({ as: v })} data={[{ value: 'chart', label: t.o.chart }, { value: 'table', label: t.o.table }]} />
      </span>}>
      {report.error && <Failed error={report.error} again={() => void report.refetch()} />}
      {r && r.missing_nodes && r.missing_nodes.length > 0 && <Note tone="warn">{t.o.missingNodes(r.missing_nodes.join(', '))}</Note>}
      {!r ? <div className="chart waiting" aria-busy="true" /> : as === 'table' ? <DaysTable report={r} /> : <DaysChart report={r} />}
      {r && (
        <footer className="more">
          <Button {...asideButton} onClick={() => saveTable(`${campaign.name} ${r.from} ${r.to}.csv`, tableOf(r))}>{t.o.download}</Button>
          <p className="sub">{t.asOf(f.time(r.as_of))}. {r.refusals_since > campaign.created_at && r.refusals_since > `${r.from}T00:00:00Z` && t.o.refusalsSince(f.time(r.refusals_since))}</p>
        </footer>
      )}
    </Section>
  )
}

const columns: [keyof Sums, 'count' | 'money'][] = [
  ['redeemed_count', 'count'], ['discount_amount', 'money'], ['discount_returned_amount', 'money'], ['order_amount', 'money'], ['refused_count', 'count'], ['issued_count', 'count'], ['handed_out_count', 'count'],
]

function DaysTable({ report }: { report: Report }) {
  const { t } = useText()
  const f = useFormat()
  const day = useDay(true)
  const cell = (sums: Sums, [name, kind]: (typeof columns)[number]) => <td key={name} className="num">{kind === 'money' ? f.money(sums[name], report.currency) : f.count(sums[name])}</td>
  return (
    <div className="wide-table" tabIndex={0} role="region" aria-label={t.o.dayByDay}>
      <table>
        <thead><tr><th>{t.o.day}</th>{columns.map(([name]) => <th key={name} className="num">{t.o.sums[name]}</th>)}</tr></thead>
        <tbody>{report.days.toReversed().map((d) => <tr key={d.date}><td className="nowrap">{day(d.date)}</td>{columns.map((c) => cell(d, c))}</tr>)}</tbody>
        <tfoot><tr><td className="nowrap">{t.o.days(report.days.length)}</td>{columns.map((c) => cell(report.total, c))}</tr></tfoot>
      </table>
    </div>
  )
}
