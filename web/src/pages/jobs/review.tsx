import { Button, Checkbox, NativeSelect, TextInput } from '@mantine/core'
import { IconX } from '@tabler/icons-react'
import { useEffect, useRef, useState } from 'react'
import { exclusiveCampaign } from '../../api/constants'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { useBenefitLabel } from '../../benefit'
import { shippingUnit } from '../../cart/labels'
import { Section } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { useReason, useReportAmount } from './answers'
import { useResultingBenefit } from './losses'
import type { Correcting } from './props'
import { fixesWith, lineOf, correctionOf, correctionOfLoss, usersColumn } from './questions'

type Report = components['schemas']['ImportReport']
type Row = components['schemas']['ImportRow']

/** Reports whether a correction takes no value. */
const isWhole = (correction: string) => ['off', 'on', 'skip', 'free_shipping'].includes(correction) || correction.includes('=')
/** Corrections that share a value format. */
const formOf: Record<string, string> = { start_date: 'day', expiration_date: 'day', except: 'applicable_to', except_collections: 'collections', one_free_in_every: 'one_free_of', minimum_items: 'redeemed_quantity' }
const ofLine = (row: Row) => `line ${row.line}:`
const reasonOf = (row: Row) => lineOf(row.rejected).rest
/** The correction that a row most likely needs. */
const firstFor = (row: Row) => correctionOf(reasonOf(row) ?? '') ?? row.loses?.map(correctionOfLoss).find(Boolean) ?? correctionOf(row.doubt ?? '') ?? (row.as ? 'off' : 'other')
/** Reports whether a free item requires no purchase. */
const isGiveaway = ({ as, least, with: bought }: Row) => as?.discount?.type === 'UNIT' && as.discount.unit_type !== shippingUnit && !least && !bought
/** One name with a comma must not look like two. */
const listed = (names: (string | undefined)[]) => names.map((name) => (name?.includes(',') ? `"${name}"` : name)).join(', ')

/** Lists flagged and rejected rows, with a preview and a correction form. */
export function Review({ report, fixes, say, open, setOpen }: { report: Report; fixes: string[]; say: (fixes: string[]) => void; open: Correcting; setOpen: (row: Correcting) => void }) {
  const { t } = useText()
  const w = t.j.l
  const serverMessage = useServerMessage()
  const [another, setAnother] = useState('')
  const worded = (fix: string) => {
    const correction = fix.slice(fix.indexOf(':') + 1)
    const [column = '', ...cell] = correction.split('=')
    return w.fixes[correction] ?? `${w.fixes[column] ?? column}: ${cell.join('=')}`
  }
  const alike = (row: Row) => report.review?.filter((other) => other !== row && (row.remark || row.rejected) && other.remark === row.remark && reasonOf(other) === reasonOf(row)) ?? []
  const back = (fix: string, text: string) => (
    <Button key={fix} size="compact-sm" variant="light" rightSection={<IconX size={14} aria-hidden="true" />} aria-label={w.takeBack(text)} onClick={() => say(fixes.filter((other) => other !== fix))}>{text}</Button>
  )
  // The server accepts line references only in English.
  const line = Number(/\d+$/.exec(another.trim())?.[0])
  const named = another.trim().toLowerCase() === w.line(line).toLowerCase() ? `line ${line}` : another.trim()
  const take = (corrections: string[], rows: string[]) => {
    setAnother('')
    document.getElementById(`correct-${open?.line}`)?.focus() // the form is removed
    setOpen(undefined)
    say(corrections.reduce((all, correction) => fixesWith(all, rows, correction), fixes))
  }
  return (
    <Section title={report.review ? w.review : w.single} aside={report.review && t.j.rows(report.review.length)}>
      <p className="dim pad">{report.review?.some((row) => row.remark) ? w.reviewHelp : w.singleHelp}</p>
      <ul className="review">
        {report.review?.map((row) => (
          <li key={row.line}>
            <div><span className="mono">{row.code}</span><span className="sub">{w.line(row.line)}</span></div>
            <div>{row.remark && <q>{row.remark}</q>}{row.doubt && <p className="loses">{serverMessage(row.doubt)}</p>}{row.loses?.map((l) => <p key={l.column} className="loses sentence">{l.column === usersColumn ? serverMessage(l.reason) : `${t.j.lose(l.column)}: ${serverMessage(l.reason)}`}</p>)}</div>
            <div>
              {!row.as && report.questions?.some((q) => q.rows) ? <span className="dim">{t.j.later.waits}</span> : <RowPreview row={row} />}
              {fixes.filter((fix) => fix.startsWith(ofLine(row))).map((fix) => back(fix, worded(fix)))}
            </div>
            <Button id={`correct-${row.line}`} variant="subtle" aria-label={w.correctOf(row.code || w.line(row.line))} aria-expanded={open?.line === row.line} onClick={() => setOpen(open?.line === row.line ? undefined : { line: row.line })}>{w.correct}</Button>
            {open?.line === row.line && <CorrectionForm key={open.first} focused={open} first={open.first ?? firstFor(row)} wrong={report.columns.find((c) => reasonOf(row)?.startsWith(`${c.name} `))?.name} report={report} others={alike(row).length} take={(corrections, all) => take(corrections, (all ? [row, ...alike(row)] : [row]).map(ofLine))} />}
          </li>
        ))}
      </ul>
      <div className="another">
        <TextInput label={w.another} placeholder={w.anotherHelp} value={another} onChange={(e) => setAnother(e.currentTarget.value)} />
        {another.trim() && <CorrectionForm first="off" report={report} others={0} take={(corrections) => take(corrections, [`${named}:`])} />}
        <div>{fixes.filter((fix) => !report.review?.some((row) => fix.startsWith(ofLine(row)))).map((fix) => back(fix, `${fix.slice(0, fix.indexOf(':'))}: ${worded(fix)}`))}</div>
      </div>
    </Section>
  )
}

/** Names a weekday, with 0 for Sunday. 1 January 2023 was a Sunday. */
const weekday = (language: string, day: number) => new Date(Date.UTC(2023, 0, 1 + day)).toLocaleDateString(language, { weekday: 'long', timeZone: 'UTC' })

export function RowPreview({ row }: { row: Row }) {
  const { t, language } = useText()
  const f = useFormat()
  const gives = useBenefitLabel()
  const then = useResultingBenefit()
  const written = useReportAmount()
  const reason = useReason()
  const w = t.j.l
  const v = row.as
  if (!v) return <div><span className="state bad">{t.j.leftOut}</span><span className="sub">{reason(reasonOf(row))}</span></div>
  const { quantity = 1, redeemed_quantity: used = 0, per_customer: each } = v.redemption ?? {}
  const only = [
    v.discount?.applicable_to?.map((target) => target.source_id ?? target.id), v.validity_day_of_week?.map((day) => weekday(language, day)),
    v.validity_hours?.daily?.map((hours) => `${f.timeOfDay(hours.start_time)}–${f.timeOfDay(hours.expiration_time)}`), v.holder && [v.holder.email ?? v.holder.phone ?? v.holder.source_id],
  ]
  const terms = [
    v.discount?.unit_type !== shippingUnit && v.discount?.unit_type, ...only.map((some) => some && w.only(listed(some))),
    (v.discount ?? v.redemption?.quantity) && (quantity === null ? w.noLimit : w.usesLeft(quantity - used)), each && w.each(each), row.least && w.least(written(row.least)), row.first_order && w.fixes['first_order=yes'],
    v.discount?.aggregated_quantity_limit && (v.discount.buy?.repeat ?? 1) === 1 && w.onceAnOrder, ...(['except', 'with', 'without'] as const).map((how) => row[how] && w[how](listed(row[how]))),
    v.discount?.percent_off !== 100 && v.discount?.buy?.quantity && (v.discount.aggregated_quantity_limit ? w.cheapest : w.leastItems)(v.discount.buy.quantity), row.segments && w.only(listed(row.segments)),
    row.only && w.nothingBut(listed(row.only)), 'campaign' in v && v.campaign === exclusiveCampaign && w.fixes['exclusive=yes'],
    v.start_date && w.from(f.day(v.start_date)), v.expiration_date && w.until(f.lastDay(v.expiration_date)),
  ]
  return <div>{row.loses ? then(row) : gives(v as Parameters<typeof gives>[0])} {v.active === false && <span className="state warn">{w.off}</span>}<span className="sub">{terms.filter(Boolean).join(' · ')}</span>{isGiveaway(row) && <p className="loses">{w.nothingToBuy}</p>}</div>
}

function CorrectionForm({ report, first, wrong, focused, others, take }: { report: Report; first: string; /** The column whose cell cannot be read. */ wrong?: string | undefined; /** The form takes focus whenever this changes. */ focused?: Correcting; others: number; take: (what: string[], all: boolean) => void }) {
  const { t } = useText()
  const w = t.j.l
  const [correction, setCorrection] = useState(first)
  const [column, setColumn] = useState(wrong ?? '')
  const [cell, setCell] = useState('')
  const [bought, setBought] = useState('')
  const [all, setAll] = useState(false)
  const how = useRef<HTMLSelectElement>(null)
  useEffect(() => {
    if (focused) how.current?.focus()
  }, [focused])
  const fix = isWhole(correction) ? correction : `${correction === 'other' ? column.replace(/[:=]/g, ' ') : correction}=${cell}`
  return (
    <form className="correct" onSubmit={(e) => { e.preventDefault(); take([fix, ...(correction === 'free_item' && bought.trim() ? [`with_products=${bought}`] : [])], all) }}>
      <NativeSelect ref={how} label={w.how} value={correction} onChange={(e) => { setCorrection(e.currentTarget.value); setCell('') }} data={Object.entries(w.fixes).map(([value, label]) => ({ value, label }))} />
      {correction === 'other' && <NativeSelect label={w.column} value={column} onChange={(e) => setColumn(e.currentTarget.value)} required data={[...new Set(['', ...report.columns.map((c) => c.name)])]} />}
      {!isWhole(correction) && <TextInput label={w.cell} description={w.forms[formOf[correction] ?? correction] ?? w.forms['money']} value={cell} onChange={(e) => setCell(e.currentTarget.value)} />}
      {correction === 'free_item' && <TextInput label={w.bought} description={w.boughtHelp} value={bought} onChange={(e) => setBought(e.currentTarget.value)} />}
      {others > 0 && <Checkbox mb={8} label={w.alike(others)} checked={all} onChange={(e) => setAll(e.currentTarget.checked)} />}
      <Button type="submit" variant="default">{w.apply}</Button>
    </form>
  )
}
