import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link, useSearch } from '@tanstack/react-router'
import * as overview from '../../api/overview'
import { saveTable } from '../../csv'
import { useFormat } from '../../format'
import { decimal } from '../../formats'
import { Blank, Failed, PageHead, Waiting } from '../../parts'
import { useText } from '../../text'
import { monthAfter, useMonth } from './month'
import { cityOf } from './sentence'
import './offers.css'

/** What each campaign has given in a month, the dearest first. */
export function Costs() {
  const { t } = useText()
  const f = useFormat()
  const { month, name } = useMonth(useSearch({ from: '/in/campaigns/costs' }).month)
  const found = useQuery(overview.ofMonth(month))
  const rows = found.data?.flatMap(({ campaign, month: m }) => (m && (m.discount_amount > 0 || m.discount_returned_amount > 0)
    ? [{ campaign, sums: [m.redeemed_count, m.discount_amount, m.discount_returned_amount, m.discount_amount - m.discount_returned_amount] as const }] : [])).sort((a, b) => b.sums[3] - a.sums[3])
  const heads = [t.o.sums.redeemed_count, t.o.sums.discount_amount, t.o.sums.discount_returned_amount, t.o.cost]
  const total = heads.map((_, i) => rows?.reduce((sum, r) => sum + (r.sums[i] ?? 0), 0) ?? 0)
  const cells = (sums: readonly number[]) => sums.map((n, i) => <td key={i} className={['num hide-s', 'num a3', 'num a4', 'num a2 strong'][i]} data-l={i < 3 ? heads[i] : undefined}>{i === 0 ? f.count(n) : f.money(n)}</td>)
  const save = () => saveTable(`${t.o.costs} ${month}.csv`, [[t.campaign, ...heads, t.u.currency], ...(rows ?? []).map((r) => [r.campaign.name, ...r.sums.map((n, i) => (i === 0 ? n : decimal(n, f.currency))), f.currency])])
  const to = (by: number, label: string) => <Button variant="default" renderRoot={(props) => <Link to="/campaigns/costs" search={{ month: monthAfter(month, by) }} {...props} />}>{label}</Button>
  return (
    <>
      <PageHead crumb={<Link to="/campaigns" search={{ q: '', page: 1 }}>{t.campaigns}</Link>} title={t.o.costsOf(name)} lead={`${t.o.costsLead} ${t.timesIn(cityOf(f.zone))}.`}>{to(-1, t.o.monthBefore)}{to(1, t.o.monthAfter)}</PageHead>
      {found.error ? <Failed error={found.error} again={() => void found.refetch()} /> : rows?.length === 0 ? <Blank title={t.o.costsNone} /> : (
        <table className="stack costs">
          <thead><tr><th>{t.campaign}</th>{heads.map((head) => <th key={head} className="num">{head}</th>)}</tr></thead>
          <tbody aria-busy={!rows}>
            {!rows && <Waiting columns={5} />}
            {rows?.map((r) => <tr key={r.campaign.id}><td className="a1"><Link className="row" to="/campaigns/$id" params={{ id: r.campaign.id }}>{r.campaign.name}</Link></td>{cells(r.sums)}</tr>)}
          </tbody>
          {rows && <tfoot><tr><td className="a1">{t.o.costsAll}</td>{cells(total)}</tr></tfoot>}
        </table>
      )}
      {rows && rows.length > 0 && <footer className="more"><Button variant="default" onClick={save}>{t.o.download}</Button></footer>}
    </>
  )
}
