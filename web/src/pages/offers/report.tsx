import { Button, NativeSelect, SegmentedControl } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import * as reports from '../../api/reports'
import type { Campaign } from '../../api/client'
import type { components } from '../../api/schema'
import { saveTable, tableOf } from '../../csv'
import { useFormat } from '../../format'
import { Failed, Note, Section } from '../../parts'
import { useText } from '../../text'
import { asideButton } from '../../theme'
import { wallAt } from '../../zone'
import { ActivityChart } from './chart'
import { useReportLabels } from './report-labels'
import { customParam, parseCustom, presetsOf, type Preset } from './report-range'
import { RangeForm } from './report-range-form'
import './report.css'

type Report = components['schemas']['CampaignReport']
type Sums = components['schemas']['ReportSums']

export function DayByDay({ campaign }: { campaign: Campaign }) {
  const { t } = useText()
  const f = useFormat()
  const place = useSearch({ from: '/in/campaigns/$id' })
  const { as } = place
  const navigate = useNavigate({ from: '/campaigns/$id' })
  const presets = presetsOf(campaign, f.zone, Date.now())
  const preset = ([place.range as Preset, 'sale'] as const).find((name) => presets.has(name)) ?? 'all'
  const custom = parseCustom(place.range, f.zone)
  const report = useQuery(reports.campaign(campaign.id, custom?.range ?? presets.get(preset)))
  const r = report.data
  const set = (changes: { range?: string; as?: string }) => void navigate({ search: { ...place, ...changes }, replace: true, resetScroll: false })
  const names = { ...t.report.ranges, '7d': t.o.days(7), '30d': t.o.days(30), all: t.o.fromStart }
  const today = wallAt(Date.now(), f.zone).date
  const choose = (name: string) => set({ range: name === 'custom' ? customParam({ date: r?.from ?? today, time: '00:00' }, { date: r?.to ?? today, time: '24:00' }) : name })
  const title = r?.interval ? t.report.titles[r.interval] : t.o.dayByDay
  return (
    <Section title={title} aside={
      <span className="acts">
        <NativeSelect size="xs" aria-label={t.o.range} value={custom ? 'custom' : preset} onChange={(e) => choose(e.currentTarget.value)} data={[...presets.keys(), 'custom' as const].map((value) => ({ value, label: names[value] }))} />
        <SegmentedControl size="xs" aria-label={t.o.showAs} value={as} onChange={(v) => set({ as: v })} data={[{ value: 'chart', label: t.o.chart }, { value: 'table', label: t.o.table }]} />
      </span>}>
      {custom && <RangeForm key={place.range} initial={custom} onApply={(range) => set({ range })} />}
      {report.error && <Failed error={report.error} again={() => void report.refetch()} />}
      {r && r.missing_nodes && r.missing_nodes.length > 0 && <Note tone="warn">{t.o.missingNodes(r.missing_nodes.join(', '))}</Note>}
      {!r ? !report.error && <div className="chart waiting" aria-busy="true" /> : as === 'table' ? <ActivityTable title={title} report={r} /> : <ActivityChart report={r} />}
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

function ActivityTable({ title, report }: { title: string; report: Report }) {
  const { t } = useText()
  const f = useFormat()
  const { long } = useReportLabels(report)
  const cell = (sums: Sums, [name, kind]: (typeof columns)[number]) => <td key={name} className="num">{kind === 'money' ? f.money(sums[name], report.currency) : f.count(sums[name])}</td>
  return (
    <div className="wide-table" tabIndex={0} role="region" aria-label={title}>
      <table>
        <thead><tr><th>{report.interval ? t.report.period : t.o.day}</th>{columns.map(([name]) => <th key={name} className="num">{t.o.sums[name]}</th>)}</tr></thead>
        <tbody>{report.days.toReversed().map((d) => <tr key={d.start ?? d.date}><td className="nowrap">{long(d)}</td>{columns.map((c) => cell(d, c))}</tr>)}</tbody>
        <tfoot><tr><td className="nowrap">{report.interval ? t.report.total : t.o.days(report.days.length)}</td>{columns.map((c) => cell(report.total, c))}</tr></tfoot>
      </table>
    </div>
  )
}
