import type { ReactNode } from 'react'

const signs = {
  yes: <path d="m4 12.5 5 5L20 6.5" />,
  no: <path d="M5 5l14 14M19 5 5 19" />,
  wait: <path d="M12 6v6l4 2M12 3a9 9 0 1 1 0 18 9 9 0 0 1 0-18Z" />,
  back: <path d="M9 14 4 9l5-5M4 9h10.5a5.5 5.5 0 0 1 0 11H11" />,
  scan: <path d="M4 8V6a2 2 0 0 1 2-2h2M16 4h2a2 2 0 0 1 2 2v2M20 16v2a2 2 0 0 1-2 2h-2M8 20H6a2 2 0 0 1-2-2v-2M5 12h14" />,
  plus: <path d="M12 5v14M5 12h14" />,
  minus: <path d="M5 12h14" />,
  down: <path d="m6 9 6 6 6-6" />,
  ask: <><circle cx="12" cy="12" r="9" /><path d="M9.5 9.5a2.5 2.5 0 1 1 3.5 2.3c-.7.3-1 .8-1 1.450M12 16.750v.01" /></>,
  sand: <path d="M6 3h12v3c0 3-3 5-6 6-3-1-6-3-6-6ZM6 21h12v-3c0-3-3-5-6-6-3 1-6 3-6 6Z" />,
  offline: <path d="m3 3 18 18M12 19v.01M8.5 15.5a5 5 0 0 1 6-.8M5.5 12.5a9 9 0 0 1 4.3-2.4M18.5 12.5a9 9 0 0 0-2.7-1.8M2.5 9.3a13.5 13.5 0 0 1 3.7-2.6M21.5 9.3a13.5 13.5 0 0 0-10.3-3.9" />,
  camera: <path d="M4 8a2 2 0 0 1 2-2h1.5L9 4h6l1.5 2H18a2 2 0 0 1 2 2v9a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2ZM12 9.5a3 3 0 1 1 0 6 3 3 0 0 1 0-6Z" />,
} satisfies Record<string, ReactNode>

export type SignName = keyof typeof signs

export function Sign({ name, size }: { name: SignName; size: number }) {
  return <svg width={size} height={size} viewBox="0 0 24 24" fill="none" stroke="currentColor" strokeWidth="2.25" strokeLinecap="round" strokeLinejoin="round" aria-hidden="true">{signs[name]}</svg>
}
