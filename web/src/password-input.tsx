import { PasswordInput as Input, type PasswordInputProps } from '@mantine/core'
import { useText } from './text'

/** A field for a secret, whose button speaks the viewer's language. */
export function PasswordInput(props: PasswordInputProps) {
  const { t } = useText()
  return <Input visibilityToggleButtonProps={{ 'aria-label': t.showPassword }} {...props} />
}
