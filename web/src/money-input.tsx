import { TextInput, type TextInputProps } from '@mantine/core'
import { useState, type Ref } from 'react'
import { useIsTyping } from './typing'

type Props = Omit<TextInputProps, 'onChange' | 'onBlur' | 'onKeyDown'> & { onText: (text: string) => void; ref?: Ref<HTMLInputElement> }

/** An amount field that defers its error until blur or submit. */
export function MoneyInput({ onText, error, ...rest }: Props) {
  const [changes, setChanges] = useState(0) // user edits only; programmatic values are complete
  const [midway, ends] = useIsTyping(changes)
  return <TextInput inputMode="decimal" autoComplete="off" {...rest} {...ends} error={!midway && error} onChange={(e) => { setChanges(changes + 1); onText(e.currentTarget.value) }} />
}
