import { TextInput, type TextInputProps } from '@mantine/core'
import { Note } from '../../parts'
import { useText } from '../../text'

/** The field for the text of a code that everybody uses. A checkout takes it as it is written, so a blank in it is warned of. */
export function SharedCodeInput(props: TextInputProps & { value: string }) {
  const { t } = useText()
  return (
    <>
      <TextInput maxLength={128} autoComplete="off" spellCheck={false} {...props} />
      {/\s/.test(props.value.trim()) && <Note tone="warn">{t.o.codeHasBlank}</Note>}
    </>
  )
}
