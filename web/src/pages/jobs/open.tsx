import { Button } from '@mantine/core'
import { IconX } from '@tabler/icons-react'
import { useEffect, useRef } from 'react'
import type { Hints } from '../../api/imports'
import type { components } from '../../api/schema'
import { shippingUnit, useGives } from '../../gives'
import { Note } from '../../parts'
import { useSaid } from '../../said'
import { useText } from '../../text'
import { Asks, cellsMax, useReason, useWritten } from './asked'
import { answersWith, inOrder, lossOf, mendOf, questionOf, questionsOf, unitOf, usersColumn, type Question } from './questions'

type Report = components['schemas']['ImportReport']
export type Shown = { report: Report; hints: Hints; say: (more: Partial<Hints>) => void }

/** All that is asked about a file, and what was answered. */
export function Questions({ report, hints, say, busy }: Shown & { busy: boolean }) {
  const { t } = useText()
  const said = useSaid()
  const written = useWritten()
  const all = report.questions ? [] : questionsOf(report, hints.skip)
  const asked = inOrder([...(report.questions ?? []), ...(report.answered ?? []).filter((q) => q.kind !== 'common')], report)
  // An answer builds on the report. One that is given while the last is tried waits for the next report, and goes if its question does.
  const waiting = useRef<{ id: string; letters: string; unit: string | undefined }[]>([])
  const answerNext = () => {
    for (let next = waiting.current.shift(); next; next = waiting.current.shift()) {
      const { id, letters, unit } = next
      const q = asked.find((one) => one.id === id)
      const units = q && q.answer === id + letters && unitOf(q, asked)
      if (units && unit) return say({ answers: answersWith(report, units, unit.slice(units.id.length)) }) // the other answers stay
      if (q) return say({ answers: [...answersWith(report, q, letters), ...(unit ? [unit] : [])] })
    }
  }
  useEffect(() => {
    if (!busy) answerNext()
  })
  const answer = (id: string) => (letters: string, unit?: string) => {
    waiting.current.push({ id, letters, unit })
    if (!busy) answerNext()
  }
  const parts = asked.map((q) => unitOf(q, asked))
  const supposed = asked.find((q) => q.supposes)?.supposes
  const open = all.filter((q) => q.about !== 'file')
  const wrong = all.filter((q) => q.about === 'file')
  const settled = [
    ...(hints.amounts ? [{ what: t.j.l.unit, is: t.j.q.means[hints.amounts], back: () => say({ amounts: undefined }) }] : []),
    ...(['drop', 'skip'] as const).flatMap((how) => hints[how].map((column) => (
      { what: column === usersColumn ? t.j.l.users : column, is: column === usersColumn && how === 'drop' ? t.j.later.usersUnknown : t.j.answered[how], back: () => say({ answers: [], [how]: hints[how].filter((c) => c !== column) }) }
    ))),
  ]
  if (asked.length + all.length + settled.length === 0) return null
  return (
    <section className="questions" aria-label={t.j.questions}>
      {wrong.length > 0 && <Note tone="bad"><b>{wrong.every((q) => q.details.startsWith('the correction ')) ? t.j.l.wrongFix : t.j.mustChange}</b>{wrong.map((q) => <p key={q.details}>{said(q.details)}</p>)}</Note>}
      <ul className="asked">
        {asked.map((q, i) => !parts.includes(q) && <Asks key={q.id} q={q} units={parts[i]} answer={answer(q.id)} />)}
        {open.map((q) => <Asked key={q.about === 'drop' ? `drop ${q.column}` : q.about} q={q} report={report} hints={hints} say={say} />)}
        {settled.map(({ what, is, back }) => (
          <li key={`${what} ${is}`}>
            <div>{what}<span className="sub">{is}</span></div>
            <Button variant="subtle" leftSection={<IconX size={14} aria-hidden="true" />} aria-label={t.j.takeBack(what)} onClick={back}>{t.j.l.askAgain}</Button>
          </li>
        ))}
      </ul>
      {asked.filter((q) => !q.answer).length > 1 && asked.some((q) => q.answers.some((a) => a.spendable)) && <p className="sub pad">{supposed ? t.j.q.supposes(written(supposed)) : t.j.l.sumsSoFar}</p>}
    </section>
  )
}

/** What codes would lose, or a unit that was only supposed. */
function Asked({ q, report, hints, say }: Shown & { q: Exclude<Question, { about: 'file' }> }) {
  const { t } = useText()
  const reason = useReason()
  const gives = useGives()
  const written = useWritten()
  if (q.about === 'amounts') {
    return (
      <li data-open>
        <div><b>{t.j.howMoney}</b><span className="sub">{reason(q.details)}</span></div>
        <div className="acts" role="group" aria-label={t.j.howMoney}>{q.answers.map((a) => <Button key={a.value} variant="default" onClick={() => say({ amounts: a.value })}>{written(a.means)}</Button>)}</div>
      </li>
    )
  }
  const row = report.review?.find((one) => one.code === q.code)
  const code = q.code ? (row?.as ?? report.first.find((v) => v.code === q.code)) : undefined
  const whole = code?.discount && !code.discount.applicable_to && ['PERCENT', 'AMOUNT'].includes(code.discount.type)
  const title = q.column === usersColumn ? t.j.l.users : t.j.lose(q.column)
  const ships = code?.discount?.unit_type === shippingUnit && /shipping/.test(q.details)
  const concerned = report.review?.filter((one) => isAbout(one, q.column)) ?? []
  const correct = () => {
    const opener = document.getElementById(`correct-${row?.line}`)
    if (opener?.ariaExpanded === 'true') opener.focus()
    else opener?.click()
  }
  const taken = q.column === usersColumn ? t.j.l.usersHelp : code && (ships ? t.j.shipsAnywhere : whole ? t.j.l.wholeWithout : t.j.worthWithout)(code.code ?? '', gives(code as Parameters<typeof gives>[0]), q.column)
  return (
    <li className={concerned.length > 0 ? 'asks' : 'asks whole'} data-open>
      {concerned.length > 0 && (
        <dl className="cells">
          <dt className="mono">{t.code}</dt>
          {concerned.slice(0, cellsMax).map((one) => <dd key={one.line}><span className="mono">{one.code}</span><span className="dim">{t.j.l.line(one.line)}</span></dd>)}
          {concerned.length > cellsMax && <dd className="dim">…</dd>}
        </dl>
      )}
      <div role="group" aria-label={title}>
        <b>{title}</b>
        {q.column !== usersColumn && <span className="sub sentence">{reason(lossOf(q.details))}</span>}
        <div className="ways">
          {row && mendOf(q.details) && <button type="button" className="way" onClick={correct}>{t.j.l.sayFor(row.code ?? '')} <span className="sub">{t.j.l.sayForHelp}</span></button>}
          {!hints.skip.includes(q.column) && <button type="button" className="way" onClick={() => say({ answers: [], skip: [...hints.skip, q.column] })}>{t.j.skipThem} <span className="sub">{t.j.l.gaps['skip']?.[1]}</span></button>}
          <button type="button" className="way" onClick={() => say({ answers: [], drop: [...hints.drop, q.column] })}>{t.j.loseIt} {taken && <span className="sub loses">{taken}</span>}</button>
        </div>
      </div>
    </li>
  )
}

/** Reports a row that would lose what a column says. */
function isAbout(row: components['schemas']['ImportRow'], column: string) {
  const refused = questionOf(row.rejected ?? '')
  return row.doubt?.startsWith(`${column} cannot be carried over`) || (refused.about === 'drop' && refused.column === column)
}
