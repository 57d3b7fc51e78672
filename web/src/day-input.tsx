import { TextInput, type TextInputProps } from '@mantine/core'
import { useMemo, useState } from 'react'
import { useDayField } from './day-field'
import { formatDay, firstOfDay, isDay } from './days'
import { useText } from './text'

type Take = (day: string, again: boolean) => void
type Props = Omit<TextInputProps, 'type' | 'value' | 'onChange' | 'description'> & { value: string; description?: string; onDay: Take; /** As in useDayField. */ onMidway?: (midway: boolean) => void }

/**
 * A field for a day, such as 2026-11-30, or '' for none. The day stands below it in words, since a browser makes another day of one that is
 * typed in another order: 14122026 is 12 December where the month is first. The keys do not tell that: 05122026 is right in both orders.
 */
export function DayInput({ value, onDay, onMidway, error, description, ...rest }: Props) {
  const { t, locale } = useText()
  const { field, half, midway, rewritten } = useDayField(value, onDay, onMidway)
  const words = formatDay(field.value, locale)
  const order = useMemo(() => (firstOfDay() === 'month' && firstOfDay(locale) !== 'month' ? t.monthFirst : undefined), [t, locale])
  const below = (
    <>
      <span className="hidden" aria-live="polite">{midway && t.dayMidwaySaid}</span>
      {midway ? <span className="day-midway">{words ? t.dayMidway : t.noDayYet}</span> : words && <span className="sub day-words">{words}</span>}
    </>
  )
  return <TextInput {...rest} description={[description, order].filter(Boolean).join(' · ') || undefined} {...field} error={!midway && (half ? t.halfDay : !rewritten && error)} inputContainer={(input) => <>{input}{below}</>} />
}

/**
 * The day that figures are of, and what its DayInput needs. It is '' while the field has none, or one is being typed: those of another day
 * must not stand below it. The address follows a moment after the field, so a chosen day stands in for it until then. A filter may be
 * left open, and then goes to ''.
 */
export function useShownDay(asked: string, go: Take, mayBeOpen = false) {
  const [chosen, choose] = useState<string>()
  const [midway, onMidway] = useState(false)
  const [before, setBefore] = useState(asked)
  if (asked !== before) {
    setBefore(asked)
    if (chosen || mayBeOpen) choose(undefined)
  }
  const value = chosen ?? (isDay(asked) ? asked : '')
  const onDay: Take = (typed, again) => {
    choose(typed)
    if (typed || mayBeOpen) go(typed, again)
  }
  return { day: midway ? '' : value, midway, field: { value, onDay, onMidway }, /** Puts a day in place of what was typed, before the page goes there by itself. */ choose }
}
