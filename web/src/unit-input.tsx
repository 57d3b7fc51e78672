import { TextInput, type TextInputProps } from '@mantine/core'

type Props = TextInputProps & { label?: string; unit: string | undefined }

/** A number field that shows its unit and includes it in its accessible name. */
export function UnitInput({ unit, ...rest }: Props) {
  if (!unit) return <TextInput {...rest} />
  return <TextInput {...rest} aria-label={`${rest['aria-label'] ?? rest.label} (${unit})`} rightSection={<span className="unit" aria-hidden="true">{unit}</span>} rightSectionWidth={unit.length > 3 ? 60 : 48} />
}
