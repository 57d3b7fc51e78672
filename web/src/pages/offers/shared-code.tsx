import { TextInput, type TextInputProps } from '@mantine/core'
import { useText } from '../../text'
import { hasBlank } from './problems'

/** The shared code field. It rejects spaces immediately. */
export function SharedCodeInput(props: TextInputProps & { value: string }) {
  const { t } = useText()
  return <TextInput maxLength={128} autoComplete="off" spellCheck={false} {...props} error={hasBlank(props.value) ? t.o.codeHasBlank : props.error} />
}
