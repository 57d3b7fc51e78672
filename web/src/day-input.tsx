import { TextInput, type TextInputProps } from '@mantine/core'
import { useState } from 'react'
import { useDayField } from './day-field'
import { isDay } from './days'
import { useText } from './text'

type Take = (day: string, again: boolean) => void
type Props = Omit<TextInputProps, 'type' | 'value' | 'onChange'> & { value: string; onDay: Take; /** As in useDayField. */ atOnce?: boolean }

/** A field for a day, such as 2026-11-30, or '' for none. */
export function DayInput({ value, onDay, atOnce, error, ...rest }: Props) {
  const { t } = useText()
  const { field, half, midway, rewritten } = useDayField(value, onDay, atOnce)
  return <TextInput {...rest} {...field} error={!midway && (half ? t.halfDay : !rewritten && error)} />
}

/** The day that figures are of, and what its DayInput needs. It is '' while the field has none: those of another day must not stand below it. */
export function useShownDay(asked: string, go: Take) {
  const [unclear, setUnclear] = useState(false)
  const day = unclear || !isDay(asked) ? '' : asked
  const onDay: Take = (typed, again) => {
    setUnclear(!typed)
    if (typed) go(typed, again)
  }
  return { day, field: { value: day, onDay, atOnce: true }, /** Drops what was typed, before the page goes to a day by itself. */ reset: () => setUnclear(false) }
}
