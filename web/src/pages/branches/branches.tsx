import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import * as branches from '../../api/branches'
import type { components } from '../../api/schema'
import { readFresh } from '../../api/cached'
import { DayInput, useShownDay } from '../../day-input'
import { startOfDay, dayOf, isDay } from '../../days'
import { FileButton } from '../../file-button'
import { useFormat } from '../../format'
import { Failed, PageHead, Section } from '../../parts'
import { usePermission } from '../../session'
import { saveSheet } from '../../sheet'
import { useText } from '../../text'
import { useExportText } from '../../text/exports'
import './branches.css'
import { dayRows } from './day-export'
import { Locations } from './locations'
import { webShop } from './limit-scope'

type Schemas = components['schemas']

/** Daily totals and management of stores and registers. */
export function Branches() {
  const { t, locale } = useText()
  const exportText = useExportText()
  const f = useFormat()
  const may = usePermission()
  const search = useSearch({ from: '/in/branches' })
  const navigate = useNavigate({ from: '/branches' })
  const today = dayOf(Date.now(), f.zone)
  const go = (other: string, replace: boolean) => void navigate({ search: { day: other }, replace })
  const { day, field, choose } = useShownDay(isDay(search.day) ? search.day : today, go)
  const show = (other: string) => {
    if (other === day) void sums.refetch()
    choose(other)
    go(other, false)
  }
  const sums = useQuery({ ...branches.day(day), enabled: day !== '' })
  const data = sums.data
  const save = async () => {
    const labels = exportText()
    const now = await readFresh(branches.day(day))
    saveSheet(`${labels.br.fileName}-${day}.csv`, dayRows(now, labels.br, branches.isFinal(now) ? labels.br.wholeDay : labels.br.untilNow(f.time(now.as_of))), locale)
  }
  return (
    <>
      <PageHead title={t.branches} lead={may('access') ? t.br.lead : t.br.leadSums}>{day && <FileButton label={t.br.file} save={save} />}</PageHead>
      <div className="filters">
        <DayInput label={t.br.day} {...field} max={today} error={!day && t.closing.noDay} />
        <div className="acts">
          <Button variant="default" onClick={() => show(today)}>{t.br.thisDay}</Button>
          <Button variant="default" onClick={() => show(dayOf(Date.parse(startOfDay(today, f.zone) ?? '') - 1, f.zone))}>{t.br.dayBefore}</Button>
        </div>
      </div>
      {sums.error && <Failed error={sums.error} again={() => void sums.refetch()} />}
      <div aria-busy={sums.isLoading}>
        {data?.total.length === 0 && <p className="dim pad">{t.br.nothing}</p>}
        {data?.total.map((total) => <Sums key={total.currency} day={data} total={total} />)}
      </div>
      <Locations />
    </>
  )
}

/** Totals in one currency by store and register. */
function Sums({ day, total }: { day: Schemas['DaySums']; total: Schemas['DayRow'] }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const date = dayOf(Date.parse(day.to) - 1, f.zone)
  const entriesOf = (b: Schemas['DayRow']) => ({ result: 'both', branch: b.branch_id ?? webShop, from: date, until: date, campaign: '', customer: '', request: '', cursor: '' })
  const final = branches.isFinal(day)
  const rows = day.branches.filter((b) => b.currency === total.currency).flatMap((b) => {
    const tills = day.tills.filter((register) => register.currency === b.currency && register.branch_id === b.branch_id)
    return [
      <Row key={b.branch_id ?? ''} name={may('redemptions') ? <Link to="/redemptions" search={entriesOf(b)}>{b.branch ?? t.br.webShop}</Link> : (b.branch ?? t.br.webShop)} row={b} />,
      ...(tills.some((register) => register.till_id) ? tills : []).map((register) => <Row key={`${b.branch_id} ${register.till_id}`} name={register.till ?? t.br.withoutTill} row={register} inBranch={b.branch} />),
    ]
  })
  return (
    <Section title={t.br.sums(total.currency)} aside={final ? t.desk.finalSince : t.asOf(f.time(day.as_of))}>
      <table className="stack day-sums" aria-label={t.br.sums(total.currency)}>
        <thead><tr><th>{t.br.where}</th>{[t.br.redemptions, t.br.discounts, t.br.paid, t.br.sold, t.br.undone, t.br.soldBack, t.br.cashRefunds].map((name) => <th key={name} className="num">{name}</th>)}</tr></thead>
        <tbody>{rows}</tbody>
        <tfoot><Row name={t.br.all} row={total} /></tfoot>
      </table>
      <p className="sub">{total.rollbacks + total.cards_canceled > 0 && t.br.undoneThere} {total.cards_canceled > 0 && t.br.soldBackWhole} {total.gift_amount !== 0 && t.br.changedOrders} {total.redemptions > 0 && t.br.withoutSum}</p>
    </Section>
  )
}

function Row({ name, row: r, inBranch }: { name: ReactNode; row: Schemas['DayRow']; inBranch?: string | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const money = (minor: number) => f.money(minor, r.currency)
  const undone = [[t.br.discountsBack, r.discount_back_amount], [t.br.paidBack, r.gift_back_amount]] as const
  return (
    <tr className={inBranch && 'of-till'}>
      <th scope="row">{inBranch && <span className="hidden">{inBranch}, </span>}{name}</th>
      <td className="num" data-l={t.br.redemptions}>{f.count(r.redemptions)}</td>
      <td className="num" data-l={t.br.discounts}>{money(r.discount_amount)}</td>
      <td className="num" data-l={t.br.paid}>{money(r.gift_amount)}</td>
      <td className="num" data-l={t.br.sold}>{money(r.sold_amount)}{r.cards_sold > 0 && <span className="sub">{t.br.cards(r.cards_sold)}</span>}</td>
      <td className="num" data-l={t.br.undone}>{f.count(r.rollbacks)}{undone.map(([label, sum]) => sum !== 0 && <span key={label} className="sub">{label} {money(sum)}</span>)}</td>
      <td className="num" data-l={t.br.soldBack}>{money(r.canceled_amount)}{r.cards_canceled > 0 && <span className="sub">{t.br.cards(r.cards_canceled)}</span>}</td>
      <td className="num" data-l={t.br.cashRefunds}>{money(r.refund_amount)}</td>
    </tr>
  )
}
