import { useQuery } from '@tanstack/react-query'
import * as find from '../../api/search'
import { Section } from '../../parts'
import { useText } from '../../text'
import { useFormWarnings } from './warnings'
import type { Form } from '../../offer-form/form'
import { OtherLimits } from './limit-fields'
import { useAnswers } from './summary'
import { useLocationsLabel } from './terms'

/** Summarizes the campaign with links to each step, including duplicated terms that no step edits. */
export function Review({ form, go }: { form: Form; go: (step: number) => void }) {
  const { t } = useText()
  const answers = useAnswers()(form)
  const { rest } = form
  const locations = useLocationsLabel(rest)
  const names = [...new Set([form.shownAs, ...Object.values(form.shownIn)].map((name) => name.trim()).filter(Boolean))]
  const retained = [locations, (rest.validity_timeframe ?? rest.validity_day_of_week ?? rest.validity_hours) && t.plan.someTimes, rest.voucher?.holder_only && t.plan.holderOnly].filter(Boolean).join(', ')
  const below = [names.length > 0 && t.plan.customersRead(names.map(t.going.quoted).join(', ')), '', retained]
  const { start, budget, letters } = useFormWarnings(form)
  const code = form.kind === 'shared' ? form.text.trim() : ''
  const taken = useQuery(find.lookup(code)).data?.data.some((o) => o.object === 'voucher' && o.by === 'code' && o.campaign !== form.name.trim()) // if this lookup fails, launch reports the conflict
  const warnings = ['', '', start, budget, taken ? t.plan.codeAlike : letters]
  return (
    <Section title={t.o.understood}>
      <dl className="planned">
        {answers.map((response, i) => response && (
          <div key={i}>
            <dt>{t.o.stepNames[i]}</dt>
            <dd>
              {form.kind === 'shared' && i === answers.length - 1 ? <b className="mono">{response}</b> : <p>{response}</p>}
              {below[i] && <p className="dim">{below[i]}</p>}
              {i === 3 && <OtherLimits form={form} />}
              {warnings[i] && <p className="doubt">{warnings[i]}</p>}
            </dd>
            <dd><button type="button" aria-label={`${t.plan.change}: ${t.o.stepNames[i]}`} onClick={() => go(i + 1)}>{t.plan.change}</button></dd>
          </div>
        ))}
      </dl>
    </Section>
  )
}
