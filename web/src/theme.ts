import { createTheme, type MantineColorsTuple } from '@mantine/core'

// The accent color marks actions and data, never status.
const ink: MantineColorsTuple = ['#eaf4f7', '#d3e7ed', '#a6cfdb', '#74b5c8', '#4a9cb4', '#2a849f', '#146e8a', '#0b5c75', '#084a5f', '#053847']

// Mantine's greys of the dark scheme, in the hue of our own surfaces.
const dark: MantineColorsTuple = ['#e4ebed', '#b9c6cb', '#9cabb1', '#6b7b82', '#3c4b52', '#2a373d', '#182125', '#11181b', '#0c1214', '#070b0c']

export const theme = createTheme({
  primaryColor: 'ink',
  primaryShade: { light: 7, dark: 6 },
  colors: { ink, dark },
  fontFamily: 'system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "Helvetica Neue", sans-serif',
  fontFamilyMonospace: 'ui-monospace, "SF Mono", "Cascadia Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace',
  fontSizes: { xs: '12px', sm: '13px', md: '14px', lg: '16px', xl: '20px' },
  lineHeights: { xs: '16px', sm: '20px', md: '20px', lg: '24px', xl: '28px' },
  defaultRadius: 6,
  cursorType: 'pointer',
  respectReducedMotion: true,
  components: {
    InputError: { defaultProps: { role: 'alert' } }, // announce errors regardless of focus
    Modal: { defaultProps: { closeOnClickOutside: false } }, // protects input and one-time secrets
  },
})

/** A low-emphasis button styled as a link. */
export const asideButton = { variant: 'transparent', size: 'compact-sm', c: 'var(--accent)', fw: 400, p: 0, flex: 'none' } as const
