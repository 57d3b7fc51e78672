import { TextInput, type TextInputProps } from '@mantine/core'
import { useMemo, useState } from 'react'
import { useDayField } from './day-field'
import { formatDay, firstOfDay, isDay } from './days'
import { useText } from './text'

type Take = (day: string, again: boolean) => void
type Props = Omit<TextInputProps, 'type' | 'value' | 'onChange' | 'description'> & { value: string; description?: string; onDay: Take; /** As in useDayField. */ onMidway?: (midway: boolean) => void }

/**
 * A date field; the value is YYYY-MM-DD or ''. The date is spelled out below it, because input such
 * as 05122026 is valid in both day-first and month-first order.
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
 * Returns a report's date and its DayInput props. The date is '' while the field is empty or being
 * edited, so that stale figures are hidden. The selection is held locally until the URL catches up.
 * mayBeOpen allows clearing the filter.
 */
export function useShownDay(requested: string, go: Take, mayBeOpen = false) {
  const [chosen, choose] = useState<string>()
  const [midway, onMidway] = useState(false)
  const [before, setBefore] = useState(requested)
  if (requested !== before) {
    setBefore(requested)
    if (chosen || mayBeOpen) choose(undefined)
  }
  const value = chosen ?? (isDay(requested) ? requested : '')
  const onDay: Take = (typed, again) => {
    choose(typed)
    if (typed || mayBeOpen) go(typed, again)
  }
  return { day: midway ? '' : value, midway, field: { value, onDay, onMidway }, /** Overrides the input ahead of a navigation. */ choose }
}
