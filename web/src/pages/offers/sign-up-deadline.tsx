import { useText } from '../../text'
import { Choice, DateTimeField } from './fields'
import type { StepProps } from './problems'

/** The last day to join a subscription. Other offers show it only if it was set through the API. */
export function SignUpDeadline({ form, wrong, set }: StepProps) {
  const { wizard: text } = useText().t
  if (form.offer !== 'subscription' && form.signUps === 'open') return null

  const deadline = (
    <DateTimeField
      day={text.joinByDay}
      clock={text.joinByTime}
      value={form.joinBy}
      error={wrong.joinBy}
      onChange={(joinBy) => set({ joinBy })}
    />
  )

  return (
    <>
      <Choice
        label={text.signUps}
        value={form.signUps}
        onChange={(signUps) => set({ signUps })}
        options={[
          { value: 'open', label: text.signUpsOpen },
          { value: 'until', label: text.signUpsUntil, more: deadline },
        ]}
      />
      <p className="dim">{text.signUpsHelp}</p>
    </>
  )
}
