import type { List } from '../../api/imports'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Note, Section } from '../../parts'
import { useText } from '../../text'
import { useHint, useReason, useReportAmount } from './answers'
import { isDifference } from './conflicts'
import { Preview } from './mapping'
import type { Correcting, ReportProps } from './props'
import { differingOf, isAsked, isSkipped, isUnread } from './questions'
import { Review } from './review'

type Report = components['schemas']['ImportReport']

/** Key totals. open means that pending decisions may change them. */
export function Figures({ list, report: r, open }: { list: List; report: Report; open: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const written = useReportAmount()
  const count = list === 'codes' || r.refused.length > 0 ? r.codes_count : r.rows_count - r.rejected_count
  if (isUnread(r) || (open && count === 0)) return null
  return (
    <>
      {count === 0 && r.refused.length === 0 && <Note tone="warn"><b>{list !== 'codes' ? t.j.l.none : r.rejects.some((rejection) => rejection.code) ? t.j.later.noneNew : t.j.empty}.</b> {t.j.emptyHelp}</Note>}
      <dl className="figs">
        <div><dt>{list === 'codes' ? t.j.codes : t.j.l.taken}</dt><dd>{f.count(count)}</dd></div>
        {r.money.filter((m) => m.of === 'gift_cards').map((m) => <div key={m.sum}><dt>{open ? t.j.l.oweSoFar : t.j.owe}</dt><dd>{written(m.sum)}{m.inactive && <small>{t.j.q.ofThat(written(m.inactive))}</small>}</dd></div>)}
        {r.inactive_count && <div><dt>{t.j.q.off}</dt><dd>{f.count(r.inactive_count)}</dd></div>}
        {r.points > 0 && <div><dt>{t.j.points}</dt><dd>{f.count(r.points)}</dd></div>}
        <div><dt>{open ? t.j.l.leftOutSoFar : t.j.leftOut}</dt><dd>{f.count(r.rejected_count)}<small>{t.j.rows(r.rejected_count).replace(/^\S+ /, '')}</small></dd></div>
      </dl>
      {r.money.map((m) => m.spendable && <p key={m.spendable} className="dim pad">{t.j.canPay(written(m.spendable))}</p>)}
    </>
  )
}

/** The results of a dry run, hidden while its amounts are ambiguous. */
export function DryRunResult({ list, report: r, hints, say, correct, correcting }: ReportProps & { list: List; correcting: Correcting }) {
  const { t } = useText()
  const hint = useHint()
  const f = useFormat()
  const written = useReportAmount()
  const notes = r.notes.filter((note) => !isAsked(note) && !isDifference(note) && !note.includes(', use --keep-') && !note.startsWith('codes imported without ') && !note.startsWith('amounts are read in major units')) // expected, or covered by a question
  const help = r.rejects.every(isSkipped) && !differingOf(r) ? t.j.later.skipped : list === 'codes' ? t.j.rejectHelp : t.j.l.rejectHelp
  if (isUnread(r)) return null
  return (
    <>
      {(r.review || hints.fix.length > 0 || (r.mapping?.some((row) => row.state !== 'detected') && !r.questions && r.first.length > 0)) && <Review report={r} fixes={hints.fix} say={(fix) => say({ fix })} open={correcting} setOpen={correct} />}
      <div className="cols">
        <div>
          <Preview report={r} />
        </div>
        <div>
          {r.rejects.length > 0 && !r.questions && <Rejects report={r} help={r.rejects.every((rejection) => rejection.details.endsWith('The code already exists')) ? t.j.later.allThere : help} />}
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
          {notes.length > 0 && !r.questions && <Section title={t.j.notes}><ul className="plain-list">{notes.map((note) => <li key={note}>{hint(note)}</li>)}</ul></Section>}
        </div>
      </div>
    </>
  )
}

/** Rejected rows and their reasons. */
export function Rejects({ report, help }: { report: Report; help?: string }) {
  const { t } = useText()
  const reason = useReason()
  return (
    <Section title={t.j.leftOut} aside={t.j.rows(report.rejected_count)}>
      <ul className="plain-list">
        {report.rejects.map((r) => (
          <li key={`${r.row} ${r.reason}`}>
            {reason(r.details)}
            <span className="sub">{t.j.rows(r.count)}{!r.code && !r.details.startsWith('line ') && `. ${r.line ? t.j.l.line(r.line) : t.j.l.nthRow(r.row)}`}{r.code && <>. {t.j.example} <span className="mono">{r.code}</span></>}</span>
          </li>
        ))}
      </ul>
      {help && report.refused.length === 0 && <p className="dim pad">{help}</p>}
    </Section>
  )
}
