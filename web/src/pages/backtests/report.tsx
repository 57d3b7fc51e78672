import * as backtests from '../../api/backtests'
import { FileButton } from '../../file-button'
import { useFormat } from '../../format'
import { Note } from '../../parts'
import { saveFile } from '../../save'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { useDeclineReason } from '../offers/decline-reason'
import { CostChart } from './chart'

type Props = { job: backtests.Backtest; report: backtests.Report }

function useConditionName(): (condition: string) => string {
  const { t } = useText()
  const names: Record<string, string> = { ...t.r.subjects, ...t.backtest.terms }
  return (condition) => names[condition] ?? condition
}

/** `codes` is the number of codes that is planned now, which the server does not know for a draft. */
export function BacktestReport({ job, report, codes }: Props & { codes: number | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const conditionName = useConditionName()
  const text = t.backtest
  const { coverage } = report
  const { uptake_percent: uptake = 100, vouchers_count: tested = codes } = job.parameters
  const skipped = coverage.cancelled_orders + coverage.other_currency_orders + coverage.invalid_orders
  const figures = [
    [text.grossCost, f.money(report.gross_cost, report.currency)],
    [text.netCost, f.money(report.net_cost, report.currency)],
    [text.uses, f.count(report.uses)],
    [text.customers, f.count(report.customers)],
  ]
  return (
    <>
      {(job.outdated || (codes ?? tested) !== tested) && <Note tone="warn">{text.outdated}</Note>}
      <Warnings report={report} />
      <dl className="backtest-figures">{figures.map(([name, value]) => <div key={name}><dt>{name}</dt><dd>{value}</dd></div>)}</dl>
      {report.exhausted_at && <Note tone="warn">{text.exhausted(f.time(report.exhausted_at))}</Note>}
      <CostChart report={report} />
      <p className="dim">
        {text.coverage(coverage.orders, f.day(coverage.first_order_at), f.day(coverage.last_order_at))} {job.source === 'file' && text.fromFile}{' '}
        {skipped > 0 && text.skipped(skipped)} {uptake < 100 && text.withUptake(f.percent(uptake))} {text.assumption}
      </p>
      {coverage.redeemed_orders === coverage.orders && <Note tone="warn">{text.onlyRedeemed}</Note>}
      <Table title={text.caveats} columns={[text.orders]} rows={report.caveats.map((c) => [`${c.rule ?? c.campaign} · ${conditionName(c.condition)}: ${text.caveatKinds[c.kind]}`, f.count(c.orders)])} />
      <Details job={job} report={report} />
    </>
  )
}

function Warnings({ report }: Pick<Props, 'report'>) {
  const { t } = useText()
  const f = useFormat()
  const translate = useServerMessage()
  const conditionName = useConditionName()
  const { skipped, missing } = t.backtest.warnings

  const warnings = (report.warnings ?? []).map(({ kind, condition = '', orders, total_orders: total }) => (
    kind === 'skipped_orders' ? skipped(f.count(orders), f.count(total)) : missing(f.count(orders), f.count(total), conditionName(condition))
  ))

  return (
    <>
      {warnings.map((warning) => <Note key={warning} tone="warn">{warning}</Note>)}
      <Table title={t.backtest.fileErrors} columns={[]} rows={(report.coverage.errors ?? []).map((problem) => [translate(problem)])} />
    </>
  )
}

function Details({ job, report }: Props) {
  const { t } = useText()
  const f = useFormat()
  const declineReason = useDeclineReason()
  const conditionName = useConditionName()
  const text = t.backtest
  const money = (amount: number) => f.money(amount, report.currency)
  const reason = ({ key, condition, limit_scope: scope, limit_period: period }: backtests.Report['declines'][number]) => {
    if (key === 'not_combinable') return text.notCombinable
    const unmet = condition && text.notMet(conditionName(condition))
    if (unmet && key.endsWith('_rules_violated')) return unmet
    const cause = key === 'missing_customer' ? text.guest : declineReason({ key, cause: scope }) + (period ? ` (${text.periods[period]})` : '')
    return unmet ? `${cause} · ${unmet}` : cause
  }
  return (
    <details>
      <summary>{text.details}</summary>
      <Table title={text.declines} columns={[text.orders, text.first]} rows={report.declines.map((d) => [reason(d), f.count(d.orders), f.time(d.first_at)])} />
      <Table title={text.competitors} columns={[text.costWithout, text.costWith]} rows={report.competitors.map((c) => [c.name, money(c.cost_without), money(c.cost_with)])} />
      <Table title={text.largest} columns={[text.amount, text.discount]} rows={report.largest.map((d) => [d.order_id, money(d.amount), money(d.discount_amount)])} />
      <FileButton quiet label={text.export} save={async () => saveFile(`${job.id}.csv`, await backtests.file(job.id))} />
    </details>
  )
}

function Table({ title, columns, rows }: { title: string; columns: string[]; rows: string[][] }) {
  if (rows.length === 0) return null
  return (
    <table className="stack">
      <thead><tr><th>{title}</th>{columns.map((name) => <th key={name} className="num">{name}</th>)}</tr></thead>
      <tbody>
        {rows.map(([label, ...cells], row) => (
          <tr key={row}><td className="wide">{label}</td>{cells.map((cell, i) => <td key={i} className="num wide" data-l={columns[i]}>{cell}</td>)}</tr>
        ))}
      </tbody>
    </table>
  )
}
