import { Button } from '@mantine/core'
import { useState } from 'react'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { useBenefitLabel } from '../../benefit'
import { shippingUnit } from '../../cart/labels'
import { Section } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { useReason } from './answers'
import type { ReportProps } from './props'
import { accepting, importedRowsOf, isForWholeOrder, lossOf, correctionOfLoss, refusing, unnamedOf, usersColumn, withdrawing, type Loss } from './questions'

type Row = components['schemas']['ImportRow']

/** The number of codes listed before expanding, and the number named in the final option. */
const listedMax = 10
const spelledMax = 4

/** Describes a row's benefit once its unsupported conditions are dropped. */
export function useResultingBenefit() {
  const { t } = useText()
  const gives = useBenefitLabel()
  return (row: Row, reason = '') => {
    if (row.as?.discount?.unit_type === shippingUnit && /shipping/.test(reason)) return t.j.l.shipsAnywhere
    const text = gives(row.as as Parameters<typeof gives>[0]) || t.j.l.asCampaign
    return isForWholeOrder(row) ? t.j.l.onWholeOrder(text) : text
  }
}

/** Lists the affected codes in one line. */
export function useNamed() {
  const { t } = useText()
  return (loss: Loss) => {
    const codes = loss.rows.filter((row) => !row.rejected).map((row) => row.code)
    return [...codes, ...(loss.codes_count > codes.length ? [t.j.l.moreCodes(loss.codes_count - codes.length)] : [])].join(', ')
  }
}

/** Asks whether to import codes without a column's condition. The list, count and options cover the same rows. */
export function LossDecision({ column, details, report, hints, say, correct }: ReportProps & { column: string; details: string }) {
  const { t, locale } = useText()
  const reason = useReason()
  const then = useResultingBenefit()
  const w = t.j.l
  const loss = report.losses?.find((loss) => loss.column === column)
  const fresh = loss?.accepted ? unnamedOf(loss, hints) : []
  const rows = [...new Set([...fresh, ...importedRowsOf(loss), ...(loss?.rows ?? [])])]
  const coming = rows.filter((row) => row.as)
  const next = coming.find((row) => report.review?.some((entry) => entry.line === row.line))
  const fix = loss && correctionOfLoss(loss)
  const title = column === usersColumn ? w.users : details.includes('free shipping may be limited by country') ? t.j.later.noCountries : t.j.lose(column)
  const spelled = coming.slice(0, spelledMax).map((row) => w.codeGives(row.code ?? '', then(row, loss?.reason)))
  const more = (loss?.codes_count ?? 0) - spelled.length
  const taken = column === usersColumn ? w.usersHelp : spelled.length > 0 && w.takenSo(new Intl.ListFormat(locale).format(more > 0 ? [...spelled, w.moreAsListed(more)] : spelled), column)
  return (
    <li className={loss ? 'asks' : 'asks whole'} data-open>
      {loss && <Codes loss={loss} rows={rows} fresh={fresh} />}
      <div role="group" aria-label={title}>
        <b>{title}</b>
        {column !== usersColumn && <span className="sub sentence">{reason(lossOf(details))}</span>}
        {loss && <span className="sub">{w.concerns(loss.codes_count)} {loss.accepted && w.askedAnew}</span>}
        <div className="ways">
          {loss?.keepable && <button type="button" className="way" onClick={() => say({ ...withdrawing(hints, column), keepFreeShipping: true })}>{t.j.keepShipping} <span className="sub">{t.j.keepShippingHelp}</span></button>}
          {column === 'exclude_sale_items' && !hints.keepSaleExclusion && <button type="button" className="way" onClick={() => say({ ...withdrawing(hints, column), keepSaleExclusion: true })}>{t.j.keepSaleExclusion} <span className="sub">{t.j.keepSaleExclusionHelp}</span></button>}
          {next && fix && <button type="button" className="way" onClick={() => correct({ line: next.line, first: fix })}>{w.sayFor(next.code ?? '')} <span className="sub">{w.sayForHelp}</span></button>}
          <button type="button" className="way" onClick={() => say(refusing(hints, column))}>{t.j.skipThem} <span className="sub">{w.gaps['skip']?.[1]}</span></button>
          <button type="button" className="way" onClick={() => say(accepting(hints, column, loss))}>{t.j.loseIt} {taken && <span className="sub loses">{taken}</span>}</button>
        </div>
      </div>
    </li>
  )
}

function Codes({ loss, rows, fresh }: { loss: Loss; rows: Row[]; fresh: Row[] }) {
  const { t } = useText()
  const then = useResultingBenefit()
  const [all, setAll] = useState(false)
  const w = t.j.l
  const shown = all ? rows : rows.slice(0, listedMax)
  const unlisted = loss.codes_count - importedRowsOf(loss).length
  return (
    <div>
      <dl className="cells losing">
        <dt className="mono">{t.code}</dt>
        {shown.map((row) => (
          <dd key={row.line}>
            <span className="mono">{row.code}</span><span className="dim">{fresh.includes(row) ? t.j.q.fresh : w.line(row.line)}</span>
            <span className="sub">{row.as ? then(row, loss.reason) : w.outAnyway}</span>
          </dd>
        ))}
        {shown.length === rows.length && unlisted > 0 && <dd className="dim">{w.moreCodes(unlisted)}</dd>}
      </dl>
      {rows.length > listedMax && <Button variant="subtle" size="compact-sm" mt={6} aria-expanded={all} onClick={() => setAll(!all)}>{w.showAll(rows.length)}</Button>}
    </div>
  )
}

export function DroppedConditions({ losses }: { losses: Loss[] }) {
  const { t } = useText()
  const f = useFormat()
  const serverMessage = useServerMessage()
  const named = useNamed()
  return (
    <Section title={t.j.l.cameWithout}>
      <ul className="plain-list">
        {losses.map((loss) => (
          <li key={loss.column}>
            <b>{loss.column === usersColumn ? t.j.l.whoUsed : loss.column}</b> <span className="dim">{f.count(loss.codes_count)}</span>
            <span className="sub sentence">{serverMessage(loss.reason)}</span>
            <span className="mono">{named(loss)}</span>
          </li>
        ))}
      </ul>
    </Section>
  )
}
