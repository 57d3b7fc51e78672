import { NativeSelect } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { reportDaysMax } from '../../api/constants'
import * as redemptions from '../../api/redemptions'
import type { components } from '../../api/schema'
import { readFresh } from '../../api/cached'
import { shortName } from '../../campaign-name'
import { daysSoFar } from '../../days'
import { FileButton } from '../../file-button'
import { useFormat } from '../../format'
import { List } from '../../list'
import { useListSearch } from '../../list-page'
import { EmptyState, Failed, PageHead, Section } from '../../parts'
import { Search } from '../../search'
import { saveSheet } from '../../sheet'
import { useText } from '../../text'
import { useExportText } from '../../text/exports'
import './money.css'
import { usePeriod } from './period'

type Schemas = components['schemas']

const dayMillis = 86_400_000
const pageSize = 50
const orders = { highest: '-cost_amount', lowest: 'cost_amount', given: '-discount_amount', returned: '-discount_returned_amount', name: 'campaign' } as const
const sorts = Object.keys(orders) as (keyof typeof orders)[]

const amountsOf = (r: Schemas['DiscountSums']) => [r.discount_amount, 0 - r.discount_returned_amount, r.cost_amount]

/** Discount costs by campaign. */
export function Discounts() {
  const { t, locale } = useText()
  const exportText = useExportText()
  const f = useFormat()
  const navigate = useNavigate({ from: '/discounts' })
  const params = useSearch({ from: '/in/discounts' })
  const { search, page, setSearch, setPage } = useListSearch()
  const sort = sorts.find((name) => name === params.sort) ?? 'highest'
  const update = (changes: Partial<typeof params>, replace = false) => void navigate({ search: { ...params, ...changes, page: undefined }, replace })
  const { period: requested, fields, none } = usePeriod(params, update)
  const period = requested && Date.parse(requested.until) - Date.parse(requested.from) < reportDaysMax * dayMillis ? requested : undefined
  const report = { from: period?.from ?? '', to: period?.until ?? '', order: orders[sort] }
  const costs = useQuery({
    ...redemptions.costs({ ...report, search, page, limit: pageSize }),
    enabled: period !== undefined,
    placeholderData: (previous) => (previous?.from === report.from && previous.to === report.to ? previous : undefined),
  })
  const data = period && costs.data
  const isPartial = search !== '' || page > 1 || Boolean(data?.has_more)
  const heads = [t.costs.given, t.costs.back, t.costs.cost]
  const save = async () => {
    const labels = exportText()
    const { data: rows, total, currency, time_zone, as_of, ...days } = await readFresh(redemptions.costs(report))
    void costs.refetch() // the page should match the file
    const { from, until: to } = daysSoFar({ from: days.from, until: days.to }, Date.parse(as_of), time_zone)
    const line = (name: string, r: Schemas['DiscountSums']) => [name, ...amountsOf(r).map((minor) => ({ minor, currency })), currency]
    saveSheet(`${labels.costs.fileName}-${from}-${to}.csv`, [[labels.campaign, labels.costs.given, labels.costs.back, labels.costs.cost, labels.currency], ...rows.map((r) => line(r.campaign ?? labels.costs.others, r)),
      [], line(labels.desk.sum, total), [labels.desk.from, from], [labels.desk.until, to], [labels.closing.zone, time_zone], [labels.closing.asOf, f.time(as_of)]], locale)
  }
  const cells = (r: Schemas['DiscountSums']) => amountsOf(r).map((minor, i) => <td key={i} className={i < 2 ? 'num hide-s' : 'num'}>{f.money(minor, data?.currency)}</td>)
  return (
    <>
      <PageHead title={t.discountCosts} lead={t.costs.lead}>{period && !costs.error && <FileButton label={t.costs.file} save={save} />}</PageHead>
      {fields}
      <p className="in-short" role="status">{period ? data && t.costs.inShort(period.name, f.money(data.total.cost_amount, data.currency)) : requested ? t.costs.tooLong(f.count(reportDaysMax)) : none}</p>
      {costs.error && !data && <Failed error={costs.error} again={() => void costs.refetch()} />}
      {period && data && (data.data.length > 0 || isPartial || costs.isPlaceholderData) && (
        <Section title={sort === 'highest' ? t.costs.byCampaign : t.campaigns} aside={t.asOf(f.time(data.as_of))}>
          <div className="filters of-section">
            <Search value={search} label={t.searchCampaigns} onSearch={setSearch} />
            <NativeSelect aria-label={t.lists.sortBy} value={sort} data={sorts.map((value) => ({ value, label: t.lists.costOrders[value] }))} onChange={(e) => update({ sort: e.currentTarget.value })} />
          </div>
          <div className="scroll">
            <List query={costs} items={data.data} className="movements" empty={<EmptyState title={t.nothingFound} />} paging={{ page, size: pageSize, total: data.row_count, go: setPage }}
              head={<tr><th>{t.campaign}</th>{heads.map((name, i) => <th key={name} className={i < 2 ? 'num hide-s' : 'num'}>{name}</th>)}</tr>}>
              <tbody>
                {data.data.map((r) => (
                  <tr key={r.campaign_id ?? ''}>
                    <th scope="row">{r.campaign_id ? <Link to="/redemptions" search={{ result: 'both', campaign: r.campaign_id, customer: '', from: period.from, until: period.until, request: '', cursor: '' }}>{shortName(r.campaign ?? '')}</Link> : t.costs.others}</th>
                    {cells(r)}
                  </tr>
                ))}
              </tbody>
              <tfoot><tr><th scope="row">{isPartial ? t.lists.allCampaignsTotal : t.desk.sum}</th>{cells(data.total)}</tr></tfoot>
            </List>
          </div>
          <p className="sub pad">{t.costs.how(data.currency)}</p>
        </Section>
      )}
    </>
  )
}
