import { Tabs } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { useState } from 'react'
import { one, withCards } from '../../api/campaigns'
import { useFormat } from '../../format'
import { List } from '../../list'
import { EmptyState, Failed, PageHead, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { CampaignPicker } from '../offers/campaign-picker'
import { linesOf, issuedAsCredit, movementsOf, type Liability } from './movements'
import { LiabilityCards } from './liability-cards'
import { LocalizedExports, RawExports, liabilityIn } from './liability-exports'
import { usePeriod } from './period'
import { GiftCardList } from './gift-card-list'
import { IssueGiftCard } from './issue-gift-card'
import '../offers/offers.css'

/** Users who issue cards start at the list. Other users, and links with report parameters, start at the report. */
export function GiftCards() {
  const { t } = useText()
  const may = usePermission()
  const search = useSearch({ from: '/in/gift-cards' })
  const navigate = useNavigate({ from: '/gift-cards' })
  const mayIssue = may('balances', 'change')
  const showsList = search.tab ? search.tab === 'cards' : mayIssue && !(search.from || search.until || search.campaign || search.cursor)
  return (
    <>
      <PageHead title={t.giftCards}>{mayIssue && <IssueGiftCard />}</PageHead>
      {may('codes') && may('liability') ? (
        <Tabs value={showsList ? 'cards' : 'report'} onChange={(tab) => void navigate({ search: { ...search, tab: tab ?? undefined, cursor: undefined } })} keepMounted={false} className="tabs">
          <Tabs.List aria-label={t.giftCards}><Tabs.Tab value="cards">{t.wizard.cardsTab}</Tabs.Tab><Tabs.Tab value="report">{t.wizard.reportTab}</Tabs.Tab></Tabs.List>
          <Tabs.Panel value="cards"><GiftCardList /></Tabs.Panel>
          <Tabs.Panel value="report"><LiabilityReport /></Tabs.Panel>
        </Tabs>
      ) : <LiabilityReport />}
    </>
  )
}

/** Gift card liability. The opening balance plus movements equals the closing balance. */
function LiabilityReport() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const asked = useSearch({ from: '/in/gift-cards' })
  const navigate = useNavigate({ from: '/gift-cards' })
  const { campaign } = asked
  const set = (change: Partial<typeof asked>, replace = false) => {
    if (period && change.from === period.from && change.until === period.until) void owed.refetch() // reselecting the period refreshes it
    void navigate({ search: { ...asked, tab: 'report', cursor: undefined, ...change }, replace })
  }
  const { period, fields, none } = usePeriod(asked, set, may('offers') && <CampaignPicker value={campaign} onPick={(id) => set({ campaign: id })} label={t.campaign} placeholder={t.allCampaigns} type="GIFT_VOUCHERS" />)
  const named = useQuery({ ...one(campaign), enabled: campaign !== '' && may('offers') })
  const listed = useQuery({ ...withCards('', ''), enabled: may('offers') }).data?.campaigns.find((c) => c.id === campaign) // an export may be requested immediately
  const name = (named.data ?? listed)?.name ?? campaign
  const owed = useQuery({ ...liabilityIn(period, campaign), enabled: period !== undefined })
  const of = period && owed.data && { period, owed: owed.data }
  const sums = of ? of.owed.data : []
  const final = of?.owed.final ?? false
  const moreGoodwill = issuedAsCredit(of?.owed.origins).map(({ amount, currency }) => t.closing.moreGoodwill(f.money(amount, currency))).join(' ')
  return (
    <>
      <div className="head"><p className="dim">{t.desk.owedLead}</p><div className="acts">{period && <LocalizedExports period={period} campaign={campaign} name={name} />}</div></div>
      {fields}
      <p className="in-short" role="status">
        {!period ? none : of && (final ? t.closing.wasOwed : t.closing.isOwed)(name ? `${name}, ${period.name}` : period.name, sums.map((r) => f.money(r.closing, r.currency)).join(', ') || f.money(0))}
      </p>
      {owed.error && <Failed error={owed.error} again={() => void owed.refetch()} />}
      {of && sums.length === 0 && <EmptyState title={t.desk.nothingOwed}><p>{t.desk.nothingOwedWhy}</p></EmptyState>}
      {of && sums.length > 0 && (
        <>
          <Section title={t.desk.movements} aside={final ? t.desk.finalSince : t.asOf(f.time(of.owed.as_of))}>
            <Movements rows={sums.map((row) => [row.currency, row])} moreGoodwill={moreGoodwill} />
            <div className="pad">{[t.closing.whatIsOther, t.closing.howCanceled, t.closing.howBooked].map((note) => <p key={note} className="sub">{note}</p>)}</div>
          </Section>
          {(of.owed.origins?.length ?? 0) > sums.length && (
            <Section title={t.desk.byOrigin}><Movements rows={(of.owed.origins ?? []).map((row) => [`${t.desk.origins[row.origin] ?? row.origin}, ${row.currency}`, row])} moreGoodwill={moreGoodwill} /></Section>
          )}
          <LiabilityCards key={of.period.end + campaign} asked={{ to: of.owed.to, campaign }} name={name} sums={sums} final={final} />
        </>
      )}
      {may('offers') && may('codes') && <Cards key={campaign} campaign={campaign} />}
      {period && <RawExports period={period} campaign={campaign} name={name} />}
    </>
  )
}

function Movements({ rows, moreGoodwill }: { rows: [string, Liability][]; /** The note beside the store credit line. */ moreGoodwill: string }) {
  const { t } = useText()
  const f = useFormat()
  const line = (title: string, of: (r: Liability) => number, note = '') => <tr key={title}><th scope="row">{title}{note && <span className="sub">{note}</span>}</th>{rows.map(([name, r]) => <td key={name} className="num">{f.money(of(r), r.currency)}</td>)}</tr>
  return (
    <div className="scroll">
      <table className="movements">
        <thead><tr><th><span className="hidden">{t.desk.movements}</span></th>{rows.map(([name]) => <th key={name} className="num">{name}</th>)}</tr></thead>
        <tbody>
          {line(t.desk.opening, (r) => r.opening)}
          {linesOf(rows.map(([, r]) => r)).map((move) => line(t.desk.moves[move], (r) => movementsOf(r)[move], move === 'goodwill' ? moreGoodwill : ''))}
        </tbody>
        <tfoot>{line(t.desk.closing, (r) => r.closing)}</tfoot>
      </table>
    </div>
  )
}

/** Links to the cards of each gift card campaign. */
function Cards({ campaign }: { /** The selected campaign, or '' for all. */ campaign: string }) {
  const { t } = useText()
  const f = useFormat()
  const [cursor, setCursor] = useState('')
  const list = useQuery(withCards(campaign, cursor))
  const campaigns = list.data?.campaigns ?? []
  if (campaigns.length === 0 && !cursor && !list.error) return null
  return (
    <Section title={t.desk.cards} aside={t.trace.cardsToday}>
      <List query={list} items={list.data?.campaigns} empty={null} paging={{ cursor, go: setCursor }}>
        <table className="stack"><tbody>
          {campaigns.map((c) => (
            <tr key={c.id}><td className="a1"><Link to="/codes" search={{ q: '', campaign: c.id, state: '', cursor: '' }} className="row">{c.name}</Link><span className="sub">{c.description}</span></td><td className="num a2">{f.count(c.vouchers_count)}</td></tr>
          ))}
        </tbody></table>
      </List>
    </Section>
  )
}
