import { PasswordInput as Input, type PasswordInputProps } from '@mantine/core'
import { useText } from './text'

/** A password field with a localized visibility toggle. */
export function PasswordInput(props: PasswordInputProps) {
  const { t } = useText()
  return <Input visibilityToggleButtonProps={{ 'aria-label': t.showPassword }} {...props} />
}
