import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import * as giftCards from '../../api/gift-cards'
import type { components } from '../../api/schema'
import { saveTable } from '../../csv'
import { dayOf } from '../../days'
import { useFormat } from '../../format'
import { decimal } from '../../formats'
import { Failed } from '../../parts'
import { saveFile } from '../../save'
import { cellsOf, saveSheet } from '../../sheet'
import { useText } from '../../text'
import { linesOf, movementsOf, type Owed } from './movements'
import type { Period } from './period'

type Liability = components['schemas']['Liability']
type Of = { owed: Liability; period: Period }

const closingOf = ({ owed, period }: Of) => ({ to: period.end, campaign: owed.campaign_id ?? '' })

/** The numbers of the page, and all cards that had money at its end, for a spreadsheet in the reader's language. */
export function FilesForPeople(of: Of & { campaign: string | undefined }) {
  const { t, locale } = useText()
  const f = useFormat()
  const { owed, period } = of
  const sums = () => {
    const columns = [...owed.data.map((r) => [t.closing.together, r] as const), ...(owed.origins ?? []).map((r) => [t.desk.origins[r.origin] ?? r.origin, r] as const)]
    const line = (name: string, of: (r: Owed) => number) => [name, ...columns.map(([, r]) => ({ minor: of(r), currency: r.currency }))]
    saveSheet(`${t.closing.sumsFile}-${period.from}-${period.until}.csv`, [
      [t.desk.movements, ...columns.map(([name, r]) => `${name}, ${r.currency}`)],
      line(t.desk.opening, (r) => r.opening), ...linesOf(owed.data).map((move) => line(t.desk.moves[move], (r) => movementsOf(r)[move])), line(t.desk.closing, (r) => r.closing),
      [], [t.desk.from, period.from], [t.desk.until, period.until], [t.closing.zone, f.zone], [t.closing.asOf, f.time(owed.as_of)], [t.campaign, of.campaign ?? t.desk.anyResult],
    ], locale)
  }
  const cards = useMutation({
    ...giftCards.table(closingOf(of)),
    onSuccess: (text) => saveSheet(`${t.closing.cardsFile}-${period.until}.csv`, [
      [t.closing.card, t.closing.cardId, t.campaign, t.closing.origin, t.closing.made, t.closing.lastDay, t.currency, t.closing.owed],
      ...cellsOf(text).slice(1).map(([code = '', id = '', campaign = '', origin = '', made = '', ends = '', currency = '', sum = '']) => [
        /^\d+$/.test(code) ? `${code}\t` : code, // a spreadsheet would round it
        id, campaign, t.desk.origins[origin] ?? origin, dayOf(Date.parse(made), f.zone), ends && dayOf(Date.parse(ends) - 1, f.zone), currency, { decimal: sum },
      ]),
    ], locale),
  })
  return (
    <>
      <Button variant="default" onClick={sums}>{t.desk.auditFile}</Button>
      <Button loading={cards.isPending} onClick={() => cards.mutate()}>{t.closing.file}</Button>
      {cards.error && <Failed error={cards.error} />}
    </>
  )
}

/** The same with the names of the API, which are alike in every language and in every release. */
export function FilesForPrograms(of: Of) {
  const { t } = useText()
  const cards = useMutation({ ...giftCards.file(closingOf(of)), onSuccess: (content) => saveFile(`gift-cards-by-card-${of.period.until}.csv`, content as unknown as Blob) })
  return (
    <details className="for-programs">
      <summary>{t.closing.forPrograms}</summary>
      <p className="dim">{t.closing.forProgramsWhy}</p>
      <div className="acts">
        <Button variant="default" onClick={() => saveSums(of)}>{t.closing.sumsForPrograms}</Button>
        <Button variant="default" loading={cards.isPending} onClick={() => cards.mutate()}>{t.closing.cardsForPrograms}</Button>
      </div>
      {cards.error && <Failed error={cards.error} />}
    </details>
  )
}

/** The columns, and whether they add to what is owed. Those behind closing are parts of the others. */
const columns = [['opening', 1], ['issued', 1], ['added', 1], ['refunded', 1], ['redeemed', -1], ['removed', -1], ['deleted', -1], ['closing', 1],
  ['issued_sold', 1], ['added_sold', 1], ['added_goodwill', 1], ['added_replaced', 1], ['removed_canceled', -1], ['removed_replaced', -1]] as const

function saveSums({ owed, period: { from, until } }: Of) {
  const line = (kind: string, r: Owed) => [kind, r.currency, ...columns.map(([name, sign]) => decimal(sign * (r[name] ?? 0), r.currency))]
  saveTable(`gift-cards-${from}-${until}.csv`, [['origin', 'currency', ...columns.map(([name]) => name)], ...owed.data.map((r) => line('all', r)), ...(owed.origins ?? []).map((r) => line(r.origin, r)),
    [], ['from', owed.from ?? from], ['to, of which nothing is in it', owed.to ?? until], ['as of', owed.as_of], ['campaign', owed.campaign_id ?? 'all']])
}
