import { Button } from '@mantine/core'
import { IconX } from '@tabler/icons-react'
import type { Hints, List } from '../../api/imports'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { useGives } from '../../gives'
import { Note, Section } from '../../parts'
import { useSaid } from '../../said'
import { useText } from '../../text'
import { Asks, useWritten } from './asked'
import { answersWith, inOrder, isAsked, questionOf, questionsOf, type Question } from './questions'
import { Review } from './review'

type Report = components['schemas']['ImportReport']
type Shown = { report: Report; hints: Hints; say: (more: Partial<Hints>) => void }

/** What a dry run says of a file: the figures that would hurt first, then what is open, then how it was read. */
export function Understood({ list, report: r, hints, say }: Shown & { list: List }) {
  const { t } = useText()
  const said = useSaid()
  const f = useFormat()
  const written = useWritten()
  const notes = r.notes.filter((note) => !isAsked(note))
  const count = list === 'codes' || r.refused.length > 0 ? r.codes_count : r.rows_count - r.rejected_count
  const cards = r.money.filter((m) => m.of === 'gift_cards')
  return (
    <>
      {count === 0 && r.refused.length === 0 && !r.questions && <Note tone="warn"><b>{list === 'codes' ? t.j.empty : t.j.l.none}.</b> {t.j.emptyHelp}</Note>}
      <dl className="figs">
        <div><dt>{list === 'codes' ? t.j.codes : t.j.l.taken}</dt><dd>{f.count(count)}</dd></div>
        {cards.map((m) => <div key={m.sum}><dt>{t.j.owe}</dt><dd>{written(m.sum)}{m.inactive && <small>{t.j.q.ofThat(written(m.inactive))}</small>}</dd></div>)}
        {r.inactive_count && <div><dt>{t.j.q.off}</dt><dd>{f.count(r.inactive_count)}</dd></div>}
        {r.points > 0 && <div><dt>{t.j.points}</dt><dd>{f.count(r.points)}</dd></div>}
        <div><dt>{t.j.leftOut}</dt><dd>{f.count(r.rejected_count)}<small>{t.j.rows(r.rejected_count).replace(/^\S+ /, '')}</small></dd></div>
      </dl>
      <Questions report={r} hints={hints} say={say} />
      {(r.review || hints.fix.length > 0 || (r.answered && r.first.length > 0)) && !r.questions?.some((q) => q.kind === 'column' || q.kind === 'worth') && <Review report={r} fixes={hints.fix} say={(fix) => say({ fix })} />}
      <div className="cols">
        <div>
          {r.columns.length > 0 && <Columns report={r} kept={list === 'codes' ? t.j.keptAs : t.j.l.keptAs} />}
          {r.first.length > 0 && <First report={r} />}
        </div>
        <div>
          {r.rejects.length > 0 && <Rejects report={r} />}
          {r.money.length > 0 && (
            <Section title={t.j.money}>
              {r.money.map((m) => (
                <dl className="sums" key={`${m.of} ${m.smallest}`}>
                  <div className="total"><dt>{t.j.of[m.of]}</dt><dd>{f.count(m.count)}</dd></div>
                  <div><dt>{t.j.smallest}</dt><dd>{written(m.smallest)}</dd></div>
                  <div><dt>{t.j.largest}</dt><dd>{written(m.largest)}</dd></div>
                  {m.sum && <div><dt>{t.j.sum}</dt><dd className="strong">{written(m.sum)}</dd></div>}
                </dl>
              ))}
            </Section>
          )}
          {r.campaigns && r.campaigns.length > 0 && (
            <Section title={t.j.campaigns}>
              <dl className="sums wrap">{r.campaigns.map((c) => <div key={c.name}><dt>{c.name} {!c.id && <span className="dim">({t.j.isNew})</span>}</dt><dd>{f.count(c.codes_count)}</dd></div>)}</dl>
            </Section>
          )}
          {notes.length > 0 && <Section title={t.j.notes}><ul className="plain-list">{notes.map((note) => <li key={note}>{said(note)}</li>)}</ul></Section>}
        </div>
      </div>
    </>
  )
}

function Questions({ report, hints, say }: Shown) {
  const { t } = useText()
  const said = useSaid()
  const gives = useGives()
  // What refuses a file with open questions, their answers may settle.
  const all = report.questions ? [] : questionsOf(report, hints.skip)
  const asked = inOrder([...(report.questions ?? []), ...(report.answered ?? []).filter((q) => q.kind !== 'common')], report)
  const open = all.filter((q) => q.about !== 'file')
  const wrong = all.filter((q) => q.about === 'file')
  /** What a code gives that would lose something, if the report has it. */
  const worthOf = (q: Question) => {
    const code = q.about === 'drop' && report.first.find((v) => v.code === q.code)
    return code ? t.j.worthWithout(code.code ?? '', gives(code as Parameters<typeof gives>[0]), q.column) : undefined
  }
  if (asked.length + all.length + hints.drop.length + hints.skip.length === 0) return null
  return (
    <Section title={t.j.questions} aside={open.length + asked.length > 0 && t.j.questionsAside}>
      {wrong.length > 0 && <Note tone="bad"><b>{t.j.mustChange}</b>{wrong.map((q) => <p key={q.details}>{said(q.details)}</p>)}</Note>}
      <ul className="asked">
        {asked.map((q) => <Asks key={`${q.id} ${q.answer}`} q={q} answer={(letters) => say({ answers: answersWith(report, q, letters) })} />)}
        {open.map((q) => <Asked key={q.about === 'drop' ? `drop ${q.column}` : q.about} q={q} worth={worthOf(q)} hints={hints} say={say} />)}
        {(['drop', 'skip'] as const).flatMap((how) => hints[how].map((column) => (
          <li key={`${how} ${column}`}>
            <div>{column}<span className="sub">{t.j.answered[how]}</span></div>
            <Button variant="subtle" leftSection={<IconX size={14} aria-hidden="true" />} aria-label={t.j.takeBack(column)} onClick={() => say({ answers: [], [how]: hints[how].filter((c) => c !== column) })}>{t.cancel}</Button>
          </li>
        )))}
      </ul>
    </Section>
  )
}

function Asked({ q, worth, hints, say }: { q: Question; worth: string | undefined } & Omit<Shown, 'report'>) {
  const { t } = useText()
  const said = useSaid()
  const written = useWritten()
  if (q.about === 'file') return null
  return (
    <li>
      <div><b>{q.about === 'drop' ? t.j.lose(q.column) : t.j.howMoney}</b><span className="sub">{said(q.details)}</span>{worth && <span className="sub">{worth}</span>}</div>
      <div className="acts">
        {q.about === 'drop'
          ? <><Button variant="default" onClick={() => say({ answers: [], drop: [...hints.drop, q.column] })}>{t.j.loseIt}</Button>{!hints.skip.includes(q.column) && <Button variant="default" onClick={() => say({ answers: [], skip: [...hints.skip, q.column] })}>{t.j.skipThem}</Button>}</>
          : q.answers.map((a) => <Button key={a.value} variant="default" onClick={() => say({ amounts: a.value })}>{written(a.means)}</Button>)}
      </div>
    </li>
  )
}

function Columns({ report, kept }: { report: Report; kept: string }) {
  const { t } = useText()
  const said = useSaid()
  return (
    <Section title={t.j.columns}>
      <table className="stack">
        <thead><tr><th>{t.j.inFile}</th><th>{t.j.becomes}</th></tr></thead>
        <tbody>
          {report.columns.map((c) => (
            <tr key={c.name}>
              <td className="mono wide">{c.name}</td>
              <td className="wide">
                {!c.field ? <span className="dim">{t.j.nothing}</span> : c.field.startsWith('metadata.') ? kept : (t.j.fields[c.field] ?? t.j.l.fields[c.field] ?? said(c.field))}
                {c.form && <span className="sub">{said(c.form)}</span>}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}

function First({ report }: { report: Report }) {
  const { t } = useText()
  const f = useFormat()
  const gives = useGives()
  return (
    <Section title={t.j.firstCodes}>
      <table className="stack">
        <thead><tr><th>{t.code}</th><th>{t.j.gives}</th><th>{t.ends}</th></tr></thead>
        <tbody>
          {report.first.map((v) => (
            <tr key={v.code}>
              <td className="mono a1">{v.code}</td>
              <td className="a5">{gives(v as Parameters<typeof gives>[0])}{v.campaign && <span className="sub">{v.campaign}</span>}</td>
              <td className="nowrap a2">{v.expiration_date ? f.lastDay(v.expiration_date) : <span className="dim">{t.noEnd}</span>}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}

/** What a dry run leaves out, and why. */
export function Rejects({ report, help = true }: { report: Report; help?: boolean }) {
  const { t } = useText()
  const said = useSaid()
  return (
    <Section title={t.j.leftOut} aside={t.j.rows(report.rejected_count)}>
      <ul className="plain-list">
        {report.rejects.map((r) => (
          <li key={`${r.row} ${r.reason}`}>
            {said(questionOf(r.details).details)}
            <span className="sub">{t.j.rows(r.count)}{r.code && <>. {t.j.example} <span className="mono">{r.code}</span></>}</span>
          </li>
        ))}
      </ul>
      {help && report.refused.length === 0 && <p className="dim pad">{t.j.rejectHelp}</p>}
    </Section>
  )
}
