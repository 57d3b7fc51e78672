import { TextInput, type TextInputProps } from '@mantine/core'
import { useText } from '../../text'
import { hasBlank } from './problems'

/** The field for the text of a code that everybody uses. It says at once that it takes no blank. */
export function SharedCodeInput(props: TextInputProps & { value: string }) {
  const { t } = useText()
  return <TextInput maxLength={128} autoComplete="off" spellCheck={false} {...props} error={hasBlank(props.value) ? t.o.codeHasBlank : props.error} />
}
