import * as giftCards from '../../api/gift-cards'
import { readCached } from '../../api/cached'
import { saveTable } from '../../csv'
import { dayOf, daysSoFar } from '../../days'
import { FileButton } from '../../file-button'
import { useFormat } from '../../format'
import { decimal } from '../../formats'
import { saveFile } from '../../save'
import { cellsOf, saveSheet } from '../../sheet'
import { useText } from '../../text'
import { useExportText } from '../../text/exports'
import { linesOf, issuedAsCredit, movementsOf, type Liability } from './movements'
import type { Period } from './period'

/** A campaign's ID and name, both '' for the whole project. */
type Of = { period: Period; campaign: string; name: string }

/** The page's query. All exports use the instant of its response. */
export const liabilityIn = (period: Period | undefined, campaign: string) => giftCards.liability({ from: period?.begin ?? '', to: period?.end ?? '', campaign })

/** Returns the displayed report and its dates. */
async function readOf({ period, campaign }: Of, zone: string) {
  const owed = await readCached(liabilityIn(period, campaign))
  return { owed, to: owed.to, days: daysSoFar(period, Date.parse(owed.to) - 1, zone) }
}

const fileName = (...parts: string[]) => `${parts.filter(Boolean).join('-')}.csv`

/** Exports the totals and closing balances as localized spreadsheets. */
export function LocalizedExports(query: Of) {
  const { campaign, name } = query
  const { t, locale } = useText()
  const exportText = useExportText()
  const f = useFormat()
  const sums = async () => {
    const labels = exportText()
    const { owed, days } = await readOf(query, f.zone)
    const all = name ? labels.closing.togetherOf(name) : labels.closing.together
    const columns = [...owed.data.map((r) => [all, r] as const), ...(owed.origins ?? []).map((r) => [labels.desk.origins[r.origin] ?? r.origin, r] as const)]
    const line = (title: string, of: (r: Liability) => number) => [title, ...columns.map(([, r]) => ({ minor: of(r), currency: r.currency }))]
    saveSheet(fileName(labels.closing.sumsFile, name, days.from, days.until), [
      [labels.desk.movements, ...columns.map(([title, r]) => `${title}, ${r.currency}`)],
      line(labels.desk.opening, (r) => r.opening), ...linesOf(owed.data).map((move) => line(labels.desk.moves[move], (r) => movementsOf(r)[move])), line(labels.desk.closing, (r) => r.closing),
      [], [labels.desk.from, days.from], [labels.desk.until, days.until], [labels.closing.zone, f.zone], [labels.closing.asOf, f.time(owed.as_of)], [labels.campaign, name || labels.desk.anyResult],
      ...issuedAsCredit(owed.origins).map(({ amount, currency }) => [labels.closing.moreGoodwill(f.money(amount, currency))]),
    ], locale)
  }
  const cards = async () => {
    const labels = exportText()
    const { to, days } = await readOf(query, f.zone)
    const at = f.time(new Date(Date.parse(to) - 1).toISOString())
    saveSheet(fileName(labels.closing.cardsFile, name, days.until), [
      [labels.closing.card, labels.closing.cardId, labels.campaign, labels.closing.origin, labels.closing.made, labels.closing.lastDay, labels.closing.owedAt, labels.currency, labels.closing.owed],
      ...cellsOf(await giftCards.table({ to, campaign })).slice(1).map(([code = '', id = '', of = '', origin = '', createdAt = '', ends = '', currency = '', sum = '']) => [
        /^\d+$/.test(code) ? `${code}\t` : code, // a spreadsheet would round it
        id, of, labels.desk.origins[origin] ?? origin, dayOf(Date.parse(createdAt), f.zone), ends && dayOf(Date.parse(ends) - 1, f.zone), at, currency, { decimal: sum },
      ]),
    ], locale)
  }
  return (
    <>
      <FileButton quiet label={t.desk.auditFile} save={sums} />
      <FileButton label={t.closing.file} save={cards} />
    </>
  )
}

/** Exports with API column names, which are stable across languages and releases. */
export function RawExports(of: Of) {
  const { t } = useText()
  const { zone } = useFormat()
  return (
    <details className="for-programs">
      <summary>{t.closing.forPrograms}</summary>
      <p className="dim">{t.closing.forProgramsWhy}</p>
      <div className="acts">
        <FileButton quiet label={t.closing.sumsForPrograms} save={() => saveSums(of, zone)} />
        <FileButton quiet label={t.closing.cardsForPrograms} save={() => saveCards(of, zone)} />
      </div>
    </details>
  )
}

async function saveCards(query: Of, zone: string) {
  const { campaign, name } = query
  const { to, days } = await readOf(query, zone)
  saveFile(fileName('gift-cards-by-card', name, days.until), await giftCards.file({ to, campaign }) as unknown as Blob)
}

/** Columns and their sign in the liability. Those after closing are subsets of others. */
const columns = [['opening', 1], ['issued', 1], ['added', 1], ['refunded', 1], ['redeemed', -1], ['removed', -1], ['deleted', -1], ['closing', 1],
  ['issued_sold', 1], ['added_sold', 1], ['added_goodwill', 1], ['added_replaced', 1], ['removed_canceled', -1], ['removed_replaced', -1]] as const

async function saveSums(query: Of, zone: string) {
  const { period, name: of } = query
  const { owed, days } = await readOf(query, zone)
  const line = (kind: string, r: Liability) => [kind, r.currency, ...columns.map(([name, sign]) => decimal(sign * (r[name] ?? 0), r.currency))]
  saveTable(fileName('gift-cards', of, days.from, days.until), [['origin', 'currency', ...columns.map(([name]) => name)], ...owed.data.map((r) => line('all', r)), ...(owed.origins ?? []).map((r) => line(r.origin, r)),
    [], ['from', owed.from ?? period.begin], ['to, of which nothing is in it', owed.to], ['as of', owed.as_of], ['campaign', owed.campaign_id ?? 'all']])
}
