import { TextInput, type TextInputProps } from '@mantine/core'
import { useState, type Ref } from 'react'

type Props = Omit<TextInputProps, 'onChange' | 'onBlur' | 'onKeyDown'> & { onText: (text: string) => void; ref?: Ref<HTMLInputElement> }

/** A field for an amount. "7," is on the way to "7,50", so an error waits until the field is left or its form is sent. */
export function MoneyInput({ onText, error, ...rest }: Props) {
  const [midway, setMidway] = useState(false)
  const done = () => setMidway(false)
  // An error moves what stands below it, and a button that moves while it is held down is not pressed.
  const left = () => (document.querySelector('button:active') ? addEventListener('mouseup', done, { once: true }) : done())
  return (
    <TextInput inputMode="decimal" autoComplete="off" {...rest} error={!midway && error} onBlur={left} onKeyDown={(e) => e.key === 'Enter' && done()}
      onChange={(e) => { setMidway(true); onText(e.currentTarget.value) }} />
  )
}
