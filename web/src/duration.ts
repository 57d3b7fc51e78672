const units = ['year', 'month', 'week', 'day', 'hour', 'minute', 'second']

/** An ISO 8601 duration in words: P7D is "7 days". */
export function duration(locale: string, iso: string): string {
  const counts = /^P(?:(\d+)Y)?(?:(\d+)M)?(?:(\d+)W)?(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+)S)?)?$/.exec(iso)?.slice(1) ?? []
  const parts = units.flatMap((unit, i) => (Number(counts[i]) > 0 ? [new Intl.NumberFormat(locale, { style: 'unit', unit, unitDisplay: 'long' }).format(Number(counts[i]))] : []))
  return new Intl.ListFormat(locale).format(parts)
}
