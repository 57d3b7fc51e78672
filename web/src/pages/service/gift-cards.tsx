import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { withCards } from '../../api/campaigns'
import * as giftCards from '../../api/gift-cards'
import type { components } from '../../api/schema'
import { saveTable } from '../../csv'
import { beginOf, dayOf } from '../../days'
import { DayInput } from '../../day-input'
import { useFormat } from '../../format'
import { decimal } from '../../formats'
import { Blank, Failed, PageHead, Section } from '../../parts'
import { useMay } from '../../session'
import { useText } from '../../text'
import { FileByCard, OwedCards } from './owed-cards'
import { CampaignPick } from './parts'

type Row = components['schemas']['CurrencyLiability']
/** The rows of the report, in their order, and whether they add to what is owed. */
const moves = [['issued', 1], ['added', 1], ['refunded', 1], ['redeemed', -1], ['removed', -1], ['deleted', -1]] as const

/** What is owed on gift cards, and what changed it: opening and movements are closing. */
export function GiftCards() {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const asked = useSearch({ from: '/in/gift-cards' })
  const navigate = useNavigate({ from: '/gift-cards' })
  const today = dayOf(Date.now(), f.zone)
  const from = asked.from || `${today.slice(0, 8)}01`
  const until = asked.until || today
  const { campaign } = asked
  const instants = { from: beginOf(from, f.zone) ?? '', to: beginOf(until, f.zone, 1) ?? '' }
  const owed = useQuery({
    ...giftCards.owed({ ...instants, campaign }),
    enabled: instants.from !== '' && instants.to !== '' && from <= until,
  })
  const set = (change: Partial<typeof asked>) => void navigate({ search: { ...asked, from, until, ...change } })
  const firstOfMonth = `${today.slice(0, 8)}01`
  const lastMonth = dayOf(Date.parse(beginOf(firstOfMonth, f.zone) ?? '') - 1, f.zone)
  const data = owed.data
  const final = data && Date.parse(data.as_of) >= Date.parse(instants.to)
  return (
    <>
      <PageHead title={t.giftCards} lead={t.desk.owedLead}>
        {data && <Button variant="default" onClick={() => save(data, from, until)}>{t.desk.auditFile}</Button>}
        {data && <FileByCard asked={{ to: instants.to, campaign }} day={until} />}
      </PageHead>
      <div className="filters">
        <DayInput label={t.desk.from} value={from} max={until} onDay={(day) => set({ from: day })} />
        <DayInput label={t.desk.until} value={until} min={from} onDay={(day) => set({ until: day })} error={from > until && t.desk.wrongDays} />
        {may('offers') && <CampaignPick value={campaign} onPick={(id) => set({ campaign: id })} label={t.campaign} type="GIFT_VOUCHERS" />}
        <div className="acts">
          <Button variant="default" onClick={() => set({ from: firstOfMonth, until: today })}>{t.desk.thisMonth}</Button>
          <Button variant="default" onClick={() => set({ from: `${lastMonth.slice(0, 8)}01`, until: lastMonth })}>{t.desk.lastMonth}</Button>
        </div>
      </div>
      {owed.error && <Failed error={owed.error} again={() => void owed.refetch()} />}
      {data?.data.length === 0 && <Blank title={t.desk.nothingOwed}><p>{t.desk.nothingOwedWhy}</p></Blank>}
      {data && data.data.length > 0 && (
        <>
          <Section title={t.desk.movements} aside={final ? t.desk.finalSince : t.asOf(f.time(data.as_of))}><Movements rows={data.data.map((row) => [row.currency, row])} /></Section>
          {(data.origins?.length ?? 0) > data.data.length && (
            <Section title={t.desk.byOrigin}><Movements rows={(data.origins ?? []).map((row) => [`${t.desk.origins[row.origin] ?? row.origin}, ${row.currency}`, row])} /></Section>
          )}
          {instants.to && <OwedCards key={instants.to + campaign} asked={{ to: instants.to, campaign }} sums={data.data} final={final === true} />}
        </>
      )}
      {may('offers') && may('codes') && <Cards />}
    </>
  )
}

function Movements({ rows }: { rows: [string, Row][] }) {
  const { t } = useText()
  const f = useFormat()
  return (
    <div className="scroll">
      <table>
        <thead><tr><th><span className="hidden">{t.desk.movements}</span></th>{rows.map(([name]) => <th key={name} className="num">{name}</th>)}</tr></thead>
        <tbody>
          <tr><th scope="row">{t.desk.opening}</th>{rows.map(([name, r]) => <td key={name} className="num">{f.money(r.opening, r.currency)}</td>)}</tr>
          {moves.map(([move, sign]) => (
            <tr key={move}><th scope="row">{t.desk.moves[move]}</th>{rows.map(([name, r]) => <td key={name} className="num">{f.money(r[move] === 0 ? 0 : sign * r[move], r.currency)}</td>)}</tr>
          ))}
        </tbody>
        <tfoot><tr><th scope="row">{t.desk.closing}</th>{rows.map(([name, r]) => <td key={name} className="num">{f.money(r.closing, r.currency)}</td>)}</tr></tfoot>
      </table>
    </div>
  )
}

/** The campaigns that have gift cards, and the way to the cards of each. */
function Cards() {
  const { t } = useText()
  const f = useFormat()
  const list = useQuery(withCards)
  if (!list.data?.campaigns.length) return null
  return (
    <Section title={t.desk.cards}>
      <table className="stack"><tbody>
        {list.data.campaigns.map((c) => (
          <tr key={c.id}><td className="a1"><Link to="/codes" search={{ q: '', campaign: c.id, state: '', cursor: '' }} className="row">{c.name}</Link><span className="sub">{c.description}</span></td><td className="num a2">{f.count(c.vouchers_count)}</td></tr>
        ))}
      </tbody></table>
    </Section>
  )
}

/** Saves what the page shows as a file for a spreadsheet, with the same numbers. */
function save(data: components['schemas']['Liability'], from: string, until: string) {
  const names = ['opening', ...moves.map(([move]) => move), 'closing'] as const
  const line = (kind: string, r: Row) => [kind, r.currency, ...names.map((name) => decimal((moves.find(([move]) => move === name)?.[1] ?? 1) * r[name], r.currency))]
  const rows = [['origin', 'currency', ...names], ...data.data.map((r) => line('all', r)), ...(data.origins ?? []).map((r) => line(r.origin, r)),
    [], ['from', data.from ?? from], ['to, of which nothing is in it', data.to ?? until], ['as of', data.as_of], ['campaign', data.campaign_id ?? 'all']]
  saveTable(`gift-cards-${from}-${until}.csv`, rows)
}
