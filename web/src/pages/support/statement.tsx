import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as codes from '../../api/codes'
import type { components } from '../../api/schema'
import { dayOf } from '../../days'
import { FileButton } from '../../file-button'
import { useFormat } from '../../format'
import { CursorPager } from '../../list'
import { useListPage } from '../../list-page'
import { Failed } from '../../parts'
import { usePermission } from '../../session'
import { saveSheet } from '../../sheet'
import { useText } from '../../text'
import { useExportText } from '../../text/exports'
import './money.css'
import { debtNote } from '../../debt'
import { withDeletion } from './deletion'
import { useRelativeTime } from '../live/relative-time'
import { cardSuffix, useActorLabel, useOrderName, useReason } from './names'

type Text = ReturnType<typeof useText>['t']
type Cause = Schemas['TransactionDetails']['cause']

/** Returns the reason for a balance change, if the ledger records one. */
const causeName = (t: Text, cause: Cause, amount: number) => cause && t.story.causes[cause === 'REPLACEMENT' && amount < 0 ? 'LOST' : cause]

export function useCause() {
  const { t } = useText()
  return (cause: Cause, amount: number) => causeName(t, cause, amount)
}

/** Returns the label of a transaction. A card created for later sale starts with a zero balance. */
function entryName(t: Text, { type, created_at, details: d }: Schemas['Transaction'], createdAt: string | undefined): string {
  const opens = type.endsWith('_ADDITION') && d.balance.amount === d.balance.balance
  return causeName(t, d.cause, d.balance.amount) ?? (opens && d.balance.amount === 0 ? t.closing.madeEmpty : opens && created_at === createdAt ? t.closing.made : (t.desk.entries[type] ?? type))
}

/** Links to an order if the user has access. */
export function useOrderLink() {
  const { t } = useText()
  const may = usePermission()
  const nameOf = useOrderName()
  return (order: { id?: string | undefined; source_id?: string | null | undefined } | null | undefined) => {
    const id = order?.id || order?.source_id
    return id && may('redemptions') && <Link to="/orders/$id" params={{ id }}>{order.source_id === nameOf(order) ? t.closing.order(order.source_id) : t.desk.order}</Link>
  }
}

/** deleted holds the deletion time, if known, and a note. */
type Card = { id: string; code: string; currency?: string | undefined; points: boolean; made?: string | undefined; deleted?: { at: string; who: string | undefined; why: string | undefined } }
type Schemas = components['schemas']

/** Builds statement lines for the page and export, oldest first. uses identify the orders. */
function useLines({ made, deleted }: Card) {
  const did = useActorLabel()
  const reason = useReason()
  return (t: Text, entries: Schemas['Transaction'][], uses: Schemas['RedemptionList']['redemptions'], upToNow: boolean) => {
    const orders = new Map(uses.map((u) => [u.id, u.order]))
    const lines = entries.map((entry) => {
      const d = entry.details
      return {
        key: entry.id, at: entry.created_at, amount: d.balance.amount, balance: d.balance.balance, debtChange: d.balance.debt_change, name: entryName(t, entry, made), who: did(entry.by),
        pays: entry.type === 'CREDITS_REDEMPTION' && Boolean((d.order ?? orders.get(d.redemption?.id ?? ''))?.source_id), // the order number suffices
        byHand: entry.by?.type === 'staff' || d.cause === 'GOODWILL', // for other entries, the export and timeline show actor and reason
        order: d.order ?? orders.get(d.redemption?.id ?? ''), why: d.cause && d.order ? undefined : reason(entry.reason), // a sale's reason is generated
      }
    })
    if (!deleted) return lines
    return withDeletion(lines, deleted.at, upToNow).map((line) => ('name' in line ? line : { ...line, name: t.closing.deleted, who: deleted.who, why: deleted.why, byHand: true, pays: false, debtChange: undefined, order: undefined }))
  }
}

/** A card's transactions with reason, actor and running balance. */
export function Statement(card: Card) {
  const { id: code, currency, points } = card
  const { t } = useText()
  const f = useFormat()
  const linesOf = useLines(card)
  const orderLink = useOrderLink()
  const near = useRelativeTime()
  const [cursor, setCursor] = useListPage('statement')
  const list = useQuery(codes.statement(code, cursor))
  const uses = useQuery(codes.uses(code)).data?.redemption_entries ?? []
  const worth = (n: number) => (points ? t.desk.points(n) : f.money(n, currency))
  return (
    <>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      <table className="ledger" aria-label={t.desk.statement}>
        <thead><tr><th>{t.tried.day}</th><th>{t.desk.entry}</th><th className="num">{t.amount}</th><th className="num">{t.balance}</th></tr></thead>
        <tbody>
          {linesOf(t, list.data?.data.toReversed() ?? [], uses, cursor === '').toReversed().map(({ key, name, at, order, why, who, byHand, pays, amount, balance, debtChange }) => (
            <tr key={key}>
              <td className="nowrap">{at && near.past(Date.parse(at))}</td>
              <td>
                {pays && orderLink(order) ? <><span className="hidden">{name} </span>{orderLink(order)}</> : name}
                {Boolean(debtChange) && <span className="sub">{debtNote(debtChange, t.returns.debt, worth)}</span>}
                {byHand && <span className="sub links">{[why, who].filter(Boolean).map((part, i) => <span key={i}>{part}</span>)}</span>}
              </td>
              <td className="num">{amount > 0 && '+'}{worth(amount)}</td>
              <td className="num">{worth(balance)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <CursorPager cursor={cursor} page={list.data} go={setCursor} />
      <div className="acts pad"><StatementFile {...card} /></div>
    </>
  )
}

/** Exports the statement. It contains only the card's ID and suffix, so the file cannot be used to pay. */
function StatementFile(card: Card) {
  const { id, code, currency, points } = card
  const { t, locale } = useText()
  const exportText = useExportText()
  const f = useFormat()
  const may = usePermission()
  const linesOf = useLines(card)
  const orderName = useOrderName()
  const save = async () => {
    const labels = exportText()
    const now = new Date()
    const { entries, uses } = await codes.fullStatement(id, may('redemptions'))
    const worth = (n: number) => (points ? { decimal: String(n) } : { minor: n, currency: currency ?? f.currency })
    const rows = linesOf(labels, entries, uses, true).map(({ at, name, order, why, who, amount, balance }) =>
      [at && `${dayOf(Date.parse(at), f.zone)} ${f.seconds(Date.parse(at))}`, name, order ? orderName(order) : '', why ?? '', who ?? '', worth(amount), worth(balance)])
    saveSheet(`${labels.closing.statementFile}-${id}-${dayOf(now.getTime(), f.zone)}.csv`, [
      [labels.when, labels.desk.entry, labels.desk.order, labels.desk.reason, labels.closing.who, labels.amount, labels.balance], ...rows,
      [], [labels.closing.card, cardSuffix(id, code)], [labels.closing.cardId, id], ...(points ? [] : [[labels.currency, currency ?? f.currency]]), [labels.closing.zone, f.zone], [labels.closing.asOf, f.time(now.toISOString())],
    ], locale)
  }
  return <FileButton aside label={t.closing.saveStatement} save={save} />
}
