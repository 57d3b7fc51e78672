import { useFormat } from '../../format'
import { Section } from '../../parts'
import { useText } from '../../text'
import { readCount, spendUnit, type Form } from '../../offer-form/form'
import { useDateTimeLabel, useSummary } from '../offers/summary'
import { limitFields, maximumCost } from './form'

/** The wizard's last step for a program: its terms and what they can cost. */
export function ProgramReview({ form }: { form: Form }) {
  const { t } = useText()
  const f = useFormat()
  const summary = useSummary()
  const dateTime = useDateTimeLabel()
  const isReferral = form.offer === 'referral'

  const limit = (typed: string, isMoney = false) => {
    if (!typed.trim()) return t.programs.noLimit
    return isMoney ? f.money(f.amount(typed)) : f.count(readCount(typed))
  }

  const cost = maximumCost(form, f)
  const costLabel = (amount: number | undefined) => (amount === undefined ? t.programs.unbounded : f.money(amount))

  return (
    <div>
      <Section title={t.o.understood}>
        <p className="pad">
          {summary(form)} {!isReferral && <RewardRate form={form} />}
        </p>
        <dl className="sums wrap">
          {isReferral && (
            <div>
              <dt>{t.customers}</dt>
              <dd>{form.newCustomersOnly ? t.programs.newCustomersOnly : t.programs.anyCustomer}</dd>
            </div>
          )}
          {limitFields(form, t).map(({ field, label, isMoney }) => (
            <div key={field}>
              <dt>{label}</dt>
              <dd>{limit(form[field], isMoney)}</dd>
            </div>
          ))}
          <div>
            <dt>{t.ends}</dt>
            <dd>{form.ends === 'at' ? dateTime(form.end) : t.noEnd}</dd>
          </div>
        </dl>
      </Section>

      <Section title={t.programs.maximumCost}>
        <dl className="sums">
          {isReferral && (
            <div>
              <dt>{t.programs.friendsDiscounts}</dt>
              <dd>{costLabel(cost.discounts)}</dd>
            </div>
          )}
          <div>
            <dt>{t.wizard.rewards}</dt>
            <dd>{costLabel(cost.rewards)}</dd>
          </div>
        </dl>
      </Section>
    </div>
  )
}

/** At 2 points per 1.00, a reward of 5.00 for 200 points takes purchases of 100.00, so it is worth 5%. */
function RewardRate({ form }: { form: Form }) {
  const { t } = useText()
  const f = useFormat()
  const [value, price, earned] = [f.amount(form.reward), readCount(form.rewardPoints), readCount(form.points)]
  if (!value || !price || !earned) return null

  const purchases = (price / earned) * spendUnit(f.amount)
  return t.programs.rewardRate(f.percent(Number(((100 * value) / purchases).toPrecision(3))))
}
