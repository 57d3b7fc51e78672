import { TextInput, type TextInputProps } from '@mantine/core'
import { useState, type Ref } from 'react'
import { useIsTyping } from './typing'

type Props = Omit<TextInputProps, 'onChange' | 'onBlur' | 'onKeyDown'> & { onText: (text: string) => void; ref?: Ref<HTMLInputElement> }

/** A field for an amount. Its error waits until the field is left or its form is sent. */
export function MoneyInput({ onText, error, ...rest }: Props) {
  const [changes, setChanges] = useState(0) // by hand: a value that the page sets is whole
  const [midway, ends] = useIsTyping(changes)
  return <TextInput inputMode="decimal" autoComplete="off" {...rest} {...ends} error={!midway && error} onChange={(e) => { setChanges(changes + 1); onText(e.currentTarget.value) }} />
}
