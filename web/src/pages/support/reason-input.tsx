import { TextInput, type TextInputProps } from '@mantine/core'
import { useText } from '../../text'

/** Why money is moved by hand. Blanks are no reason. */
export function ReasonInput(props: TextInputProps) {
  const { t } = useText()
  return <TextInput label={t.desk.reason} required pattern=".*\S.*" title={t.desk.reasonBlank} autoComplete="off" {...props} />
}
