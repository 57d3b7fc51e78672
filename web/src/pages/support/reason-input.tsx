import { TextInput, type TextInputProps } from '@mantine/core'
import { useText } from '../../text'

/** The reason for a manual balance change. It must not be blank. */
export function ReasonInput(props: TextInputProps) {
  const { t } = useText()
  return <TextInput label={t.desk.reason} required pattern=".*\S.*" title={t.desk.reasonBlank} autoComplete="off" {...props} />
}
