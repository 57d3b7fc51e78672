import './overview.css'

/** Treats NaN (0/0) as 0. */
const percent = (part: number) => Math.min(100, part * 100 || 0)

/** How much of a budget is spent and reserved. */
export function Meter({ spent, reserved, label }: { spent: number; reserved: number; label: string }) {
  return (
    <svg className="budget" viewBox="0 0 100 1" preserveAspectRatio="none" role="img" aria-label={label}>
      <rect width="100" height="1" fill="var(--track)" />
      <rect width={percent(spent + reserved)} height="1" fill="var(--reserved)" />
      <rect width={percent(spent)} height="1" fill="var(--accent)" />
    </svg>
  )
}
